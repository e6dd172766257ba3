package import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import FlagStore
package import Flags

/// The filters of a list of flags; an empty one admits every flag.
package struct FlagQuery: Sendable {
    package var tags: [String] = []
    package var owner = ""
    package var state = FlagState.any
    package var plan = ""
    package var region = ""
    /// Whether the search also reads descriptions.
    package var searchesDescriptions = true
    private let text: String
    private let search: TextSearch

    package init(search text: String = "") {
        self.text = text
        self.search = TextSearch(text)
    }

    /// The filters of a request.
    init(_ request: ListFlagsRequest) throws(Status) {
        try TextSearch.check(request.search)
        self.init(search: request.search)
        self.tags = request.tags
        self.owner = request.owner
        self.state = request.state
        self.plan = request.plan
        self.region = request.region
    }

    /// The request for the flags that it admits.
    package func request(in environment: EnvironmentID) -> ListFlagsRequest {
        ListFlagsRequest(
            environment: environment,
            search: self.text,
            tags: self.tags,
            owner: self.owner,
            state: self.state,
            plan: self.plan,
            region: self.region
        )
    }

    /// Whether a flag passes all filters.
    package func admits(_ flag: Flag, at now: Timestamp) -> Bool {
        (self.state == .any || self.state == FlagState(of: flag, at: now)) && self.admits(flag)
    }

    /// Whether a flag passes all filters but that of the state.
    package func admits(_ flag: Flag) -> Bool {
        let audience = self.plan.isEmpty && self.region.isEmpty ? Audience() : flag.overallAudience
        let labels = flag.labels
        return Self.includes(audience.plans, self.plan)
            && Self.includes(audience.regions, self.region)
            && flag.belongs(to: self.owner)
            && self.tags.allSatisfy { tag in labels.tags.contains { $0.isSameLabel(as: tag) } }
            && self.search.matches(
                [flag.key.rawValue, flag.name, labels.owner] + labels.tags
                    + (self.searchesDescriptions ? [flag.description] : [])
            )
    }

    /// An audience that names nobody includes everybody.
    private static func includes(_ list: [String], _ value: String) -> Bool {
        value.isEmpty || list.isEmpty || list.contains(value)
    }
}

extension Flag {
    /// Whether the flag passes a filter by owner.
    package func belongs(to owner: String) -> Bool {
        owner.isEmpty || self.labels.owner.isSameLabel(as: owner)
    }
}

extension String {
    fileprivate func isSameLabel(as other: String) -> Bool {
        self == other || self.lowercased() == other.lowercased()
    }
}

extension EnvironmentView {
    /// The flags after a key, sorted; only those that are read cost time.
    ///
    /// - Parameter key: empty for all.
    package func laterFlags(after key: String, includeArchived: Bool = false) -> some Sequence<Flag>
    {
        let size = ServiceLimits.flagsPerBatch
        let batch = { (key: FlagKey?) -> [Flag] in
            self.flags(after: key, limit: size, includeArchived: includeArchived).map(\.flag)
        }
        return sequence(first: batch(key.isEmpty ? nil : FlagKey(key))) { last in
            last.count < size ? nil : batch(last.last?.key)
        }.joined()
    }
}
