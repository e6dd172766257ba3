internal import BanderaReleases
internal import BanderaUsage
internal import Flags

extension FlagStoreContents {
    /// A digest of all of it: equal for equal contents, on every node and in every process.
    package func stateHash() -> UInt64 {
        var digest = StateDigest()
        digest.feed(self.applied)
        digest.feed(self.time)
        // Nodes of release 591e845 are compared with by what they know.
        let isFirst = !FormatRules(self.cluster.format).digestsClusterState
        if !isFirst { digest.feed(self.cluster.document) }
        digest.feed(documents: self.organizations)
        digest.feed(documents: self.environments)
        digest.feed(documents: self.plans)
        digest.feed(documents: self.companies)
        digest.feed(UInt64(self.flags.count))
        for placed in self.flags {
            digest.feed([placed.environment.organization, placed.environment.environment])
            if isFirst { digest.feedFirst(placed.flag) } else { digest.feed(placed.flag.document) }
        }
        digest.feed(documents: self.members)
        digest.feed(documents: self.tokens)
        if !self.signIns.isEmpty { digest.feed(documents: self.signIns) }
        if !self.resources.isEmpty { digest.feed(documents: self.resources) }
        if !self.codeScans.isEmpty { digest.feed(documents: self.codeScans) }
        for stored in self.experiments { digest.feed(stored) }
        digest.feed(UInt64(self.segments.count))
        for placed in self.segments {
            digest.feed([placed.environment.organization, placed.environment.environment])
            digest.feed(placed.segment.document)
        }
        digest.feed(documents: self.releases)
        digest.feed(documents: self.alerts)
        if !isFirst { digest.feed(documents: self.proposals) }
        if !self.changeSets.isEmpty { digest.feed(documents: self.changeSets.map(\.set)) }
        digest.feed(documents: self.totals)
        digest.feed(UInt64(self.windows.count))
        for window in self.windows {
            digest.feed(window.organization)
            digest.feed(UInt64(bitPattern: window.window.second))
            digest.feed(UInt64(window.window.count))
        }
        digest.feed(self.dropped)
        for stored in self.marks { digest.feed(stored) }
        if !self.uncounted.isEmpty { digest.feed(documents: self.uncounted) }
        if !self.removals.isEmpty { digest.feed(documents: self.removals) }
        digest.feed(UInt64(self.sessions.count))
        for session in self.sessions { digest.feed(session) }
        return digest.value
    }
}

extension StateDigest {
    fileprivate mutating func feed(documents: [some Documented]) {
        self.feed(UInt64(documents.count))
        for item in documents { self.feed(item.document) }
    }
}
