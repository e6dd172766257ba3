internal import Flags

/// The panel's sessions and one-time links, by hash and by organization.
struct SignInTable: Sendable {
    private var byHash: PersistentDictionary<String, SignIn> = [:]
    private var hashes: PersistentDictionary<String, PersistentDictionary<String, Void>> = [:]

    init() {}

    subscript(sha256: String) -> SignIn? { self.byHash[sha256] }

    /// Sorted by hash.
    var all: [SignIn] { self.byHash.values.sorted { $0.sha256 < $1.sha256 } }

    /// Those of one organization, in the order in which they expire.
    func all(of organization: String) -> [SignIn] {
        self.unsorted(of: organization).sorted { $0.expires(before: $1) }
    }

    /// Those of one organization, in an order that differs between nodes.
    func unsorted(of organization: String) -> some Sequence<SignIn> {
        (self.hashes[organization] ?? [:]).keys.lazy.compactMap { self.byHash[$0] }
    }

    mutating func insert(_ signIn: SignIn) {
        self.byHash[signIn.sha256] = signIn
        self.hashes[signIn.organization, default: [:]][signIn.sha256] = ()
    }

    mutating func remove(_ signIn: SignIn) {
        self.byHash[signIn.sha256] = nil
        self.hashes[signIn.organization]?[signIn.sha256] = nil
        if self.hashes[signIn.organization]?.isEmpty == true {
            self.hashes[signIn.organization] = nil
        }
    }
}

extension SignIn {
    /// A total order, so that all nodes end the same sign-ins; `nil` comes last.
    func expires(before other: SignIn?) -> Bool {
        other.map { (self.expiresAt, self.sha256) < ($0.expiresAt, $0.sha256) } ?? true
    }
}
