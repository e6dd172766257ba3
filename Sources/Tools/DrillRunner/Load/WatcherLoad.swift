internal import Drills
package import Flags
package import NIOCore

/// Thousands of subscribers of one node, for measurements without a drill.
package struct WatcherLoad: Sendable {
    private let watchers: NIOLoopBound<Watchers>

    /// Plans so many subscribers of an environment at a node.
    package init(
        _ count: Int,
        at node: UInt64,
        of site: DrillSite,
        _ environment: EnvironmentID,
        on eventLoop: any EventLoop
    ) async throws {
        let dialer = try LoadDialer(site.access, on: eventLoop)
        let index = site.nodes.firstIndex { $0.id == node } ?? 0
        self.watchers = try await eventLoop.submit {
            let watchers = Watchers(
                count,
                at: index,
                of: site,
                environment,
                dialer,
                on: eventLoop
            )
            return NIOLoopBound(watchers, eventLoop: eventLoop)
        }.get()
    }

    /// Connects all of them; gives the seconds that it took.
    package func start() async throws -> Double {
        let begunAt = DrillRecorder.now
        let watchers = self.watchers
        try await watchers.eventLoop.flatSubmit { watchers.value.start() }.get()
        return Double(DrillRecorder.now - begunAt) / 1e9
    }

    /// Gives the first `count` of them a standby connection to another node.
    package func standBy(_ count: Int) async throws {
        let watchers = self.watchers
        for start in stride(from: 0, to: count, by: DrillRunLimits.dialsMax) {
            let indices = start..<min(count, start + DrillRunLimits.dialsMax)
            try await watchers.eventLoop.flatSubmit { watchers.value.standBy(indices) }.get()
        }
    }

    /// Ends their node with `kill`; gives the seconds from then until all watch at other nodes.
    package func reconnected(
        within limit: Duration,
        after kill: () throws -> Void
    ) async throws -> Double {
        let killedAt = DrillRecorder.now
        try kill()
        let watchers = self.watchers
        let clock = ContinuousClock()
        let deadline = clock.now + limit
        while clock.now < deadline {
            let movedAt = try await watchers.eventLoop.submit { watchers.value.census.movedAt }
                .get()
            if let movedAt { return Double(movedAt - killedAt) / 1e9 }
            try await Task.sleep(for: DrillRunLimits.watchInterval)
        }
        throw DrillError(["not all subscribers were connected again within \(limit)"])
    }

    /// Closes the connections.
    package func stop() async throws {
        let watchers = self.watchers
        try await watchers.eventLoop.submit { watchers.value.stop() }.get()
    }
}
