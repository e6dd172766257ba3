/// Decides which node to be connected to, when to try, when to give way and when to go home.
///
/// Performs no I/O and reads no clock. After every input the shell asks ``next(_:using:)`` until it
/// answers `wait`. At most one probe is in flight.
///
/// While nothing is connected, dials race: when one takes longer than the race delay the next endpoint is dialled
/// beside it, and the first that answers wins.
///
/// Home comes first, then the shortest round trip (this client's own measure, else what the home
/// region's nodes measured), then the configured order; nodes that lag come last. A connection that
/// breaks is replaced at once by another node; only the endpoint that broke is left alone for a
/// while. A server that asks for a retry window is obeyed, at a random moment within the window, so
/// that the clients of a region that stops do not arrive elsewhere in one crowd. A client that is not at
/// home measures the other nodes, and moves to one that is clearly nearer. Every move is make-before-break.
package struct ConnectionPlan: Sendable {
    private enum Link {
        /// No connection carries the watch.
        ///
        /// Can become `up`.
        case down
        /// The watch runs over this connection.
        ///
        /// Can become `leaving` or `down`.
        case up(String, since: Moment)
        /// The server asked us to go; still connected.
        ///
        /// Can become `up` elsewhere, or `down`.
        case leaving(String)
    }

    let settings: Settings
    private(set) var candidates: [Candidate] = []
    /// The region whose nodes are home, in lower case: the configured one, unless the cluster maps it.
    private(set) var home: String
    private var link = Link.down
    /// Addresses of the dials in flight.
    private var dialing: [String] = []
    /// Address of the dial by which the client moves to a nearer node.
    private var nearer: String?
    /// When another dial may join those in flight.
    private var nextRace = Moment(.min)
    /// Address of the probe in flight.
    private var probing: String?
    /// Connections that were replaced and are still to be closed.
    private var superseded: [Endpoint] = []
    /// No dial before this moment: the server's retry window.
    private var nextDial = Moment(.min)
    private var nextProbe = Moment(.min)
    private var isStopped = false

    /// A plan that knows the configured endpoints.
    package init(endpoints: [Endpoint], settings: Settings) {
        self.settings = settings
        self.home = settings.region
        for endpoint in endpoints.prefix(ClientLimits.endpointsMax)
        where self.index(of: endpoint.address) == nil {
            self.candidates.append(Candidate(endpoint: endpoint, order: self.candidates.count))
        }
    }

    // MARK: - Inputs

    /// The dial of `address` succeeded; `roundTrip` is in microseconds.
    ///
    /// - Returns: whether the connection is wanted; if not, the shell closes it.
    package mutating func connected(_ address: String, roundTrip: Int64?, now: Moment) -> Bool {
        guard !self.isStopped, let dial = self.dialing.firstIndex(of: address),
            let index = self.index(of: address)
        else { return false }
        self.dialing.remove(at: dial)
        let isBetter = self.isHome(address) || self.nearer == address
        if self.nearer == address { self.nearer = nil }
        // Others may have won the race; only a better node still counts then.
        if case .up(let winner, _) = self.link, self.isHome(winner) || !isBetter { return false }
        if let roundTrip { self.candidates[index].distance.add(roundTrip) }
        self.candidates[index].healthySince = self.candidates[index].healthySince ?? now
        if let previous = self.currentAddress, previous != address,
            let old = self.index(of: previous)
        {
            self.superseded.append(self.candidates[old].endpoint)
        }
        self.link = .up(address, since: now)
        self.nextProbe = now + self.settings.homeProbeInterval
        return true
    }

    /// The dial of `address` failed.
    package mutating func failed(
        _ address: String,
        retryAfter: Int64 = 0,
        now: Moment,
        using generator: inout some RandomNumberGenerator
    ) {
        self.dialing.removeAll { $0 == address }
        if self.nearer == address { self.nearer = nil }
        self.nextRace = now
        self.punish(address, retryAfter: retryAfter, now: now, using: &generator)
    }

    /// The connection to `address` ended.
    package mutating func closed(
        _ address: String,
        retryAfter: Int64 = 0,
        now: Moment,
        using generator: inout some RandomNumberGenerator
    ) {
        guard let current = self.currentAddress, current == address else { return }
        if case .up(_, let since) = self.link, let index = self.index(of: address) {
            // A connection that lasted proves the endpoint good: its next failure counts as the first.
            if now - since >= self.settings.backoff.millisecondsMax {
                self.candidates[index].failures = 0
            }
            self.window(retryAfter, now: now, using: &generator)
        }
        self.link = .down
        self.punish(address, retryAfter: retryAfter, now: now, using: &generator)
    }

    /// The server of the current connection asks its clients to go, and not to return for
    /// `retryAfter` milliseconds.
    package mutating func goingAway(
        _ address: String,
        retryAfter: Int64,
        now: Moment,
        using generator: inout some RandomNumberGenerator
    ) {
        guard case .up(let current, _) = self.link, current == address else { return }
        self.link = .leaving(address)
        self.window(retryAfter, now: now, using: &generator)
        self.punish(address, retryAfter: retryAfter, now: now, using: &generator)
    }

    /// The probe of `address` ended; `roundTrip` in microseconds is `nil` when it failed.
    package mutating func probed(_ address: String, roundTrip: Int64?, now: Moment) {
        if self.probing == address { self.probing = nil }
        guard let index = self.index(of: address) else { return }
        guard let roundTrip else {
            self.candidates[index].healthySince = nil
            self.candidates[index].distance.failed()
            return
        }
        self.candidates[index].distance.add(roundTrip)
        self.candidates[index].healthySince = self.candidates[index].healthySince ?? now
    }

    /// The node at `address` told who it is.
    package mutating func identified(_ address: String, node: UInt64, region: String) {
        guard let index = self.index(of: address) else { return }
        self.candidates[index].endpoint.node = node
        self.candidates[index].endpoint.region = region
    }

    /// The cluster told which region serves that of the client.
    package mutating func mapped(to region: String) { self.home = region.lowercased() }

    /// The cluster told who its nodes are.
    ///
    /// A node that is known under a configured address keeps it: that address works from here,
    /// and the advertised one may not. Relays that it no longer names are forgotten.
    package mutating func learned(_ neighbours: [Neighbour]) {
        let kept = Set(
            neighbours.map(\.endpoint.address) + self.dialing
                + [self.currentAddress, self.probing].compactMap(\.self)
        )
        self.candidates.removeAll { $0.isDiscoveredRelay && !kept.contains($0.endpoint.address) }
        for neighbour in neighbours.prefix(ClientLimits.endpointsMax) {
            let endpoint = neighbour.endpoint
            let sameNode = self.candidates.firstIndex { candidate in
                candidate.endpoint.node != nil && candidate.endpoint.node == endpoint.node
            }
            let index = sameNode ?? self.index(of: endpoint.address) ?? self.candidates.count
            if index == self.candidates.count {
                guard index < ClientLimits.endpointsMax else { continue }
                self.candidates.append(
                    Candidate(
                        endpoint: endpoint,
                        order: index,
                        isDiscoveredRelay: neighbour.isRelay
                    )
                )
            }
            self.candidates[index].endpoint.node = endpoint.node
            self.candidates[index].endpoint.region = endpoint.region
            self.candidates[index].isReportedHealthy = neighbour.isHealthy
            self.candidates[index].isReportedLagging = neighbour.isLagging
            self.candidates[index].estimatedRoundTrip = neighbour.roundTripFromHome
        }
    }

    /// The client stops: no action follows but closing.
    package mutating func stop() {
        self.isStopped = true
        if let address = self.currentAddress, let index = self.index(of: address) {
            self.superseded.append(self.candidates[index].endpoint)
        }
        self.link = .down
    }

    // MARK: - Output

    /// What to do now.
    ///
    /// Asked again after each action until it answers `wait`.
    package mutating func next(
        _ now: Moment,
        using generator: inout some RandomNumberGenerator
    ) -> Action {
        if let endpoint = self.superseded.popLast() { return .close(endpoint) }
        guard !self.isStopped else { return .wait(until: nil) }
        switch self.link {
        case .down, .leaving:
            return self.nextDialAction(now)
        case .up(let address, _):
            guard !self.isHome(address), self.dialing.isEmpty, self.probing == nil,
                let index = self.index(of: address)
            else { return .wait(until: nil) }
            return self.nextAwayAction(from: self.candidates[index], now, using: &generator)
        }
    }

    /// The endpoint whose connection carries the watch.
    package var current: Endpoint? {
        self.currentAddress.flatMap(self.index(of:)).map { self.candidates[$0].endpoint }
    }

    /// The addresses of every known endpoint.
    package var addresses: [String] { self.candidates.map(\.endpoint.address) }

    /// Every known endpoint, best first.
    package var preference: [Endpoint] {
        self.candidates.sorted(by: self.isPreferred).map(\.endpoint)
    }

    /// The endpoint that would be dialled first if the connection broke now.
    package func successor(_ now: Moment) -> Endpoint? {
        guard let current = self.currentAddress else { return nil }
        return self.candidates.filter { $0.endpoint.address != current && $0.notBefore <= now }
            .min(by: self.isPreferred)?.endpoint
    }

    // MARK: - Decisions

    private mutating func nextDialAction(_ now: Moment) -> Action {
        let leaving = self.currentAddress
        let others = self.candidates.filter { candidate in
            let address = candidate.endpoint.address
            return address != leaving && !self.dialing.contains(address)
        }
        guard !others.isEmpty, self.dialing.count < ClientLimits.dialsMax else {
            return .wait(until: nil)
        }
        let start = self.dialing.isEmpty ? self.nextDial : max(self.nextDial, self.nextRace)
        guard now >= start else { return .wait(until: start) }
        let due = others.filter { $0.notBefore <= now }
        guard let best = due.min(by: self.isPreferred) else {
            return .wait(until: others.map(\.notBefore).min())
        }
        self.dialing.append(best.endpoint.address)
        self.nextRace = now + self.settings.raceDelay
        return .dial(best.endpoint)
    }

    /// Goes home or to a nearer node, or measures for that.
    private mutating func nextAwayAction(
        from current: Candidate,
        _ now: Moment,
        using generator: inout some RandomNumberGenerator
    ) -> Action {
        let homes = self.candidates.filter(self.isHome)
        let best =
            homes.filter { self.isStable($0, now) }.min(by: self.isPreferred)
            ?? self.nearerCandidate(than: current, now)
        if let best {
            self.dialing = [best.endpoint.address]
            self.nearer = best.endpoint.address
            return .dial(best.endpoint)
        }
        let measurement = self.nextMeasurement(from: current)
        if let (index, moment) = measurement, moment <= now {
            self.candidates[index].pausePercent = .random(in: 100...150, using: &generator)
            return self.probe(index, now)
        }
        let due = homes.filter { $0.notBefore <= now }
        guard now >= self.nextProbe, let oldest = due.min(by: { $0.lastProbe < $1.lastProbe }),
            let index = self.index(of: oldest.endpoint.address)
        else {
            let homeward = homes.map { max($0.notBefore, self.nextProbe) }.min()
            return .wait(until: [homeward, measurement?.moment].compactMap(\.self).min())
        }
        let interval = self.settings.homeProbeInterval
        self.nextProbe =
            now + Int64.random(in: interval...(interval + interval / 2), using: &generator)
        return self.probe(index, now)
    }

    private mutating func probe(_ index: Int, _ now: Moment) -> Action {
        self.candidates[index].lastProbe = now
        self.probing = self.candidates[index].endpoint.address
        return .probe(self.candidates[index].endpoint)
    }

    /// Leaves an endpoint alone: for its back-off, and for the window that the server asked for.
    private mutating func punish(
        _ address: String,
        retryAfter: Int64,
        now: Moment,
        using generator: inout some RandomNumberGenerator
    ) {
        guard let index = self.index(of: address) else { return }
        self.candidates[index].failures += 1
        self.candidates[index].healthySince = nil
        self.candidates[index].distance.failed()
        let backoff = self.settings.backoff.delay(
            after: self.candidates[index].failures,
            using: &generator
        )
        let asked = max(0, retryAfter)
        let window =
            asked == 0 ? 0 : Int64.random(in: asked...(asked + asked / 2), using: &generator)
        let until = now + max(backoff, window)
        self.candidates[index].notBefore = max(self.candidates[index].notBefore, until)
    }

    /// Spreads the clients of a server that stops over the window that it asked for.
    private mutating func window(
        _ retryAfter: Int64,
        now: Moment,
        using generator: inout some RandomNumberGenerator
    ) {
        guard retryAfter > 0 else { return }
        self.nextDial = now + Int64.random(in: 0...retryAfter, using: &generator)
    }

    // MARK: - Queries

    private var currentAddress: String? {
        switch self.link {
        case .down: nil
        case .up(let address, _), .leaving(let address): address
        }
    }

    private func index(of address: String) -> Int? {
        self.candidates.firstIndex { $0.endpoint.address == address }
    }

    private func isHome(_ address: String) -> Bool {
        self.index(of: address).map { self.isHome(self.candidates[$0]) } ?? false
    }

    func isHome(_ candidate: Candidate) -> Bool {
        !self.home.isEmpty && candidate.endpoint.region.lowercased() == self.home
    }

    /// Whether a node has been healthy for long enough to return to it.
    func isStable(_ candidate: Candidate, _ now: Moment) -> Bool {
        guard let since = candidate.healthySince, candidate.notBefore <= now else { return false }
        return now - since >= self.settings.homeStableFor
    }

    func isPreferred(_ lhs: Candidate, _ rhs: Candidate) -> Bool {
        func rank(_ candidate: Candidate) -> (Int, Int, Int, Int64, Int) {
            let distance = candidate.distance.shortest ?? candidate.estimatedRoundTrip ?? .max
            return (
                candidate.isReportedLagging ? 1 : 0, self.isHome(candidate) ? 0 : 1,
                candidate.isReportedHealthy ? 0 : 1, distance, candidate.order
            )
        }
        return rank(lhs) < rank(rhs)
    }
}
