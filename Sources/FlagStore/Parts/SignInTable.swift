internal import Flags
internal import HashTreeCollections

/// The panel's sessions and one-time links, by hash and by organization.
struct SignInTable: Sendable {
    private var byHash: TreeDictionary<String, SignIn> = [:]
    private var hashes: TreeDictionary<String, TreeSet<String>> = [:]

    init() {}

    subscript(sha256: String) -> SignIn? { self.byHash[sha256] }

    /// Sorted by hash.
    var all: [SignIn] { self.byHash.values.sorted { $0.sha256 < $1.sha256 } }

    /// Those of one organization, in the order in which they expire.
    func all(of organization: String) -> [SignIn] {
        (self.hashes[organization] ?? []).compactMap { self.byHash[$0] }
            .sorted { ($0.expiresAt, $0.sha256) < ($1.expiresAt, $1.sha256) }
    }

    mutating func insert(_ signIn: SignIn) {
        self.byHash[signIn.sha256] = signIn
        self.hashes[signIn.organization, default: []].insert(signIn.sha256)
    }

    mutating func remove(_ signIn: SignIn) {
        self.byHash[signIn.sha256] = nil
        self.hashes[signIn.organization]?.remove(signIn.sha256)
        if self.hashes[signIn.organization]?.isEmpty == true {
            self.hashes[signIn.organization] = nil
        }
    }
}
