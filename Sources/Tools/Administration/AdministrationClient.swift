package import BanderaClient
package import BanderaClientProtocol
internal import BanderaTLS
internal import BanderaTransport
internal import BanderaWire
package import Flags
internal import NIOCore
internal import Synchronization

/// Asks a cluster to do and tell things: what the command-line program and the benches use.
///
/// Any node will do; a call that one cannot serve is repeated on another until its time is over.
/// Writes go out with a session and a sequence, so a repetition is applied once; a write whose fate
/// cannot be known fails with ``BanderaError/Code/outcomeUnknown``.
package final class AdministrationClient: Sendable {
    struct State {
        var sessions = WriteSessions()
        var nodes: NodeList
        /// The request for the topology that went out with the first call.
        var discovery: Task<Void, Never>?
        /// Stale answers are accepted without a search before this moment.
        var nextSearch = Moment(.min)
        var staleAnswerCount = 0
    }

    let configuration: AdministrationConfiguration
    let pool: ConnectionPool
    let state: Mutex<State>

    /// Reads the certificates; connects when the first call is made.
    package init(_ configuration: AdministrationConfiguration) throws(BanderaError) {
        guard !configuration.endpoints.isEmpty else {
            throw BanderaError(.invalidConfiguration, "endpoints is empty")
        }
        self.configuration = configuration
        self.state = Mutex(State(nodes: NodeList(configuration)))
        var options = Dialer.Options()
        options.cluster = configuration.cluster
        options.region = configuration.region
        options.timing.connectTimeout = min(configuration.timeout, options.timing.connectTimeout)
        options.resolver = configuration.resolver
        let dialer = try Dialer(
            credentials: configuration.credentials,
            options: options,
            report: configuration.report
        )
        self.pool = ConnectionPool(dialer: dialer, group: configuration.group)
    }

    // MARK: - Writes

    /// Makes a change; returns its revision once a majority has it on disk.
    package func write(
        _ command: Command,
        timeout: Duration? = nil
    ) async throws(BanderaError) -> Revision {
        try await self.write(command, on: ChangeTerms(), timeout: timeout).revision
    }

    /// Makes a change on the terms, or only tries it; returns once a majority has it on disk.
    package func write(
        _ command: Command,
        on terms: ChangeTerms,
        timeout: Duration? = nil
    ) async throws(BanderaError) -> WriteResponse {
        try await self.write(WriteRequest(command, on: terms), timeout: timeout)
    }

    /// The same for a whole request, whose session it sets.
    package func write(
        _ write: WriteRequest,
        timeout: Duration? = nil
    ) async throws(BanderaError) -> WriteResponse {
        let deadline = self.deadline(timeout)
        var request = write
        // What changes nothing may be repeated, and what opens a session has none yet. An emergency
        // does not wait behind ordinary writes for a session to be opened: repeated, it makes the
        // flag what it is already, and at worst raises a second alert. Upon a revision it would be
        // refused the second time. Going back to a revision could undo another's change instead.
        var needsNoSession = false
        if case .emergencyRollback = write.command { needsNoSession = write.basedOn == nil }
        if write.command == .openSession || write.isDryRun || needsNoSession {
            return try await self.send(request, until: deadline)
        }
        return try await self.inSession(until: deadline) { lease throws(BanderaError) in
            request.isDryRun = lease == nil
            request.session = lease?.session ?? .zero
            request.sequence = lease?.sequence ?? 0
            return try await self.send(request, until: deadline)
        }
    }

    /// Sends a write with a session and a sequence; without a lease, `send` only tries it.
    func inSession<Answer>(
        until deadline: Moment,
        _ send: (WriteSessions.Lease?) async throws(BanderaError) -> Answer
    ) async throws(BanderaError) -> Answer {
        for _ in 0..<ClientLimits.sessionAttemptsMax {
            let lease: WriteSessions.Lease
            do throws(BanderaError) {
                lease = try await self.lease(until: deadline)
            } catch {
                // Who may not even open a session is told what the change itself takes.
                if error.code == .unauthorized { _ = try await send(nil) }
                guard error.isOutage else { throw error }
                var unchanged = BanderaError(error.code, error.message + CallPlan.unchanged)
                unchanged.reason = error.reason
                unchanged.status = error.status
                throw unchanged
            }
            do throws(BanderaError) {
                let response = try await send(lease)
                self.state.withLock { $0.sessions.finished(lease) }
                return response
            } catch  where error.code == .sessionExpired {
                // The cluster forgot the session before it saw the write: another one will do.
            } catch {
                self.state.withLock { $0.sessions.finished(lease) }
                throw error
            }
        }
        throw BanderaError(
            .unavailable,
            "the cluster keeps closing this client's sessions; check whether it is overloaded"
        )
    }

    /// Gives up a session that is at rest, for a later client.
    package func releaseSession() -> Revision? {
        self.state.withLock { $0.sessions.lease()?.session }
    }

    private func lease(until deadline: Moment) async throws(BanderaError) -> WriteSessions.Lease {
        if let lease = self.state.withLock({ $0.sessions.lease() }) { return lease }
        if let lease = self.configuration.takeSession() { return lease }
        let opening = WriteRequest(command: .openSession)
        let session = try await self.send(opening, until: deadline).revision
        return self.state.withLock { $0.sessions.opened(session) }
    }

    private func send(
        _ request: WriteRequest,
        until deadline: Moment
    ) async throws(BanderaError) -> WriteResponse {
        try await self.exchange(request, until: deadline)
    }

    // MARK: - Reads

    /// The flag named `key`, from a node that has applied `atLeast`.
    ///
    /// A linearizable read sees every change that was acknowledged to anybody before it began. With
    /// `asOf` it is the flag as it was then, as the history remembers it.
    package func getFlag(
        _ key: FlagKey,
        in environment: EnvironmentID,
        atLeast: Revision = .zero,
        isLinearizable: Bool = false,
        asOf: Revision = .zero
    ) async throws(BanderaError) -> GetFlagResponse {
        let request = GetFlagRequest(
            environment: environment,
            key: key,
            // A node that is behind waits until the past that is asked for is past there, too.
            atLeast: max(atLeast, asOf),
            isLinearizable: isLinearizable,
            asOf: asOf
        )
        return try await self.call(request)
    }

    /// The flags of an environment, sorted by key, in as many portions as it takes.
    ///
    /// Each flag is at least as new as the answer's revision.
    package func listFlags(
        in environment: EnvironmentID,
        includeArchived: Bool = false,
        atLeast: Revision = .zero,
        isLinearizable: Bool = false
    ) async throws(BanderaError) -> ListFlagsResponse {
        let first = ListFlagsRequest(
            environment: environment,
            includeArchived: includeArchived,
            atLeast: atLeast,
            isLinearizable: isLinearizable
        )
        var rest = first
        rest.isLinearizable = false
        return try await self.portions(first, rest: rest)
    }

    /// What was done to a flag, newest first, in as many portions as it takes.
    ///
    /// - Parameters:
    ///   - revision: only what was done before it; zero means from the newest on.
    ///   - limit: at most so many rows; the answer says whether there are more.
    package func history(
        of key: FlagKey,
        in environment: EnvironmentID,
        before revision: Revision = .zero,
        limit: Int = .max,
        atLeast: Revision = .zero
    ) async throws(BanderaError) -> HistoryResponse {
        var request = HistoryRequest(
            environment: environment,
            key: key,
            limit: UInt32(clamping: limit),
            atLeast: atLeast,
            before: revision
        )
        var all = try await self.call(request)
        request.atLeast = max(atLeast, all.revision)
        while all.rows.count < limit, let next = all.next {
            request.before = next
            request.limit = UInt32(clamping: limit - all.rows.count)
            let part = try await self.call(request)
            request.atLeast = max(request.atLeast, part.revision)
            all.rows += part.rows
            all.isPruned = part.isPruned
            all.hasMore = part.hasMore
        }
        return all
    }

    /// Lets a node evaluate, here or in the region that the request names.
    package func evaluate(
        _ request: EvaluateRequest
    ) async throws(BanderaError) -> EvaluateResponse {
        var request = request
        request.atLeast = max(request.atLeast, request.asOf)
        return try await self.call(request)
    }

    /// The nodes, as the one that answers sees them: one that knows a leader, if there is any.
    package func status() async throws(BanderaError) -> StatusResponse {
        try await self.call(StatusRequest())
    }

    /// Where the nodes are, and how far from each other.
    package func topology() async throws(BanderaError) -> TopologyResponse {
        try await self.call(TopologyRequest())
    }

    /// The tenants that the caller may see; all, or one organization's.
    ///
    /// With `companiesAfter`: only the companies after that one. With `wantsAccess`: refused to who may not see
    /// members and tokens; otherwise these are left out for them.
    package func tenancy(
        organization: String = "",
        companiesAfter: String = "",
        wantsCompanies: Bool = false,
        wantsAccess: Bool = false
    ) async throws(BanderaError) -> TenancyResponse {
        let request = TenancyRequest(
            organization: organization,
            companiesAfter: companiesAfter,
            wantsCompanies: wantsCompanies,
            wantsAccess: wantsAccess
        )
        return try await self.call(request)
    }

    // MARK: - The cluster itself

    /// Changes who belongs to the cluster or who leads it; returns once the change is committed.
    ///
    /// Repeating it does no harm: what is so already is answered as done.
    package func administer(
        _ command: ClusterAction
    ) async throws(BanderaError) -> AdministerResponse {
        try await self.call(AdministerRequest(command: command))
    }

    /// Holds the recording of the node that answers, or digests what it has recorded.
    ///
    /// Only sensible with a client of one node, see ``AdministrationClient/only(_:timeout:)``.
    package func stateHash(
        _ request: StateHashRequest
    ) async throws(BanderaError) -> StateHashResponse {
        try await self.call(request)
    }

    /// A client of one node, with the same credentials; it is shut down on its own.
    package func only(
        _ endpoint: Endpoint,
        timeout: Duration? = nil
    ) throws(BanderaError) -> AdministrationClient {
        var configuration = self.configuration
        configuration.endpoints = [endpoint]
        configuration.choice = .asGiven
        configuration.topology = nil
        configuration.timeout = min(timeout ?? configuration.timeout, configuration.timeout)
        return try AdministrationClient(configuration)
    }

    // MARK: - Watches

    /// Opens a watch on one node.
    ///
    /// It does not resume by itself: it ends when its connection does. A node that does not begin it
    /// in time is passed over.
    package func watch(
        _ request: WatchRequest,
        timeout: Duration? = nil
    ) async throws(BanderaError) -> WatchStream {
        let asksWhetherStale = self.configuration.reportStale != nil && !request.hasBasis
        return try await self.attempt(isWrite: false, until: self.deadline(timeout)) {
            connection,
            endpoint,
            timeout in
            // A node that is behind begins a watch, and says so only at the end of a call.
            async let isStale = asksWhetherStale ? connection.isStale(within: timeout) : false
            let stream = try await WatchStream.open(
                on: connection,
                request: request,
                within: timeout
            )
            if await isStale { self.noteStale(endpoint) }
            return stream
        }
    }

    /// Closes the connections.
    ///
    /// Calls in flight fail, and so do later ones.
    package func shutdown() { self.pool.close() }
}
