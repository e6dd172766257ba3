package import BanderaClient
package import BanderaClientProtocol
internal import BanderaTransport
internal import BanderaWire
internal import Flags
internal import NIOCore
internal import Synchronization

/// How a call goes from node to node until one answers.
extension AdministrationClient {
    /// The end of a call at a node.
    private typealias Answer = (end: End, endpoint: Endpoint)

    /// How many answers so far came from a node that is cut off from the cluster or behind it.
    package var staleAnswerCount: Int { self.state.withLock { $0.staleAnswerCount } }

    func deadline(_ timeout: Duration?) -> Moment {
        let own = Moment.now + (timeout ?? self.configuration.timeout).wholeMilliseconds
        return min(own, self.configuration.deadline() ?? own)
    }

    func noteStale(_ endpoint: Endpoint) {
        self.state.withLock { $0.staleAnswerCount += 1 }
        self.configuration.reportStale?(endpoint.name)
    }

    /// Makes a call, at one endpoint after the other until one answers.
    ///
    /// A change set is made once, and can have any size.
    package func call<Request: MethodRequest>(
        _ request: Request,
        until deadline: Moment? = nil
    ) async throws(BanderaError) -> Request.Answer {
        guard var set = request as? any ChangeSetMessage, !set.terms.isDryRun else {
            return try await self.exchange(request, until: deadline)
        }
        let limit = deadline ?? self.deadline(nil)
        return try await self.inSession(until: limit) { lease throws(BanderaError) in
            set.terms.isDryRun = lease == nil
            set.terms.session = lease?.session ?? .zero
            set.terms.sequence = lease?.sequence ?? 0
            return try await self.exchange(set as? Request ?? request, until: deadline)
        }
    }

    /// Sends a request as it is, at one endpoint after the other until one answers.
    func exchange<Request: MethodRequest>(
        _ request: Request,
        until deadline: Moment?
    ) async throws(BanderaError) -> Request.Answer {
        let method = Request.method
        let body = request.encode()
        if let node = self.configuration.localNode {
            let end = await node(method, body)
            return try self.decode((end, self.configuration.endpoints[0]), of: request)
        }
        let time = method.isTransferred ? self.timeout(forBytes: body.count) : nil
        let limit = deadline ?? self.deadline(time)
        let write = request as? WriteRequest
        let format =
            write?.format ?? (request as? any ChangeSetMessage)?.format ?? FormatLevel.first
        // Nobody needs to know what became of a trial, or of a session that is never used.
        let isDryRun = write?.isDryRun ?? (request as? any ChangeSetMessage)?.terms.isDryRun
        let isWrite = method.isWrite && isDryRun != true && write?.command != .openSession
        let ask: @Sendable (TransportConnection, Int64) async throws -> End = {
            connection,
            timeout in
            try connection.checkKnows(format)
            guard !method.isTransferred else {
                return try await connection.transfer(body, to: method, until: .now + timeout)
            }
            return await connection.result(
                of: method.rawValue,
                body: body,
                timeout: .milliseconds(timeout)
            )
        }
        var answer: Answer = try await self.attempt(isWrite: isWrite, until: limit) {
            connection,
            endpoint,
            timeout in
            let end = try await ask(connection, timeout)
            // That a stale node lacks a flag is an old answer, too.
            let isOldRefusal = end.isStale && !isWrite && !CallPlan.isTransient(end.status)
            guard end.status.code == .ok || isOldRefusal else { throw end.status }
            return (end, endpoint)
        }
        if !isWrite, self.isDoubtful(answer.end, of: method) {
            answer = await self.search(besides: answer.endpoint, for: method, limit, ask) ?? answer
        }
        return try self.decode(answer, of: request)
    }

    private func decode<Request: MethodRequest>(
        _ answer: Answer,
        of request: Request
    ) throws(BanderaError) -> Request.Answer {
        if answer.end.isStale { self.noteStale(answer.endpoint) }
        guard answer.end.status.code == .ok else { throw CallPlan.error(answer.end.status) }
        do throws(WireError) {
            return try Request.Answer.decode(answer.end.body)
        } catch {
            throw BanderaError(.protocolViolation, "\(Request.method.rawValue): \(error.message)")
        }
    }

    /// The timeout of a call whose work grows with its request.
    private func timeout(forBytes count: Int) -> Duration {
        let extra = Duration.milliseconds(count / ClientLimits.changeBytesPerMillisecond)
        return self.configuration.timeout + min(extra, ClientLimits.changeTimeMax)
    }

    /// Whether another node may know better.
    private func isDoubtful(_ end: End, of method: ClientMethod) -> Bool {
        if end.isStale, self.configuration.choice != .asGiven { return true }
        // A node that is cut off takes all others for unreachable.
        guard method == .status, end.status.code == .ok else { return false }
        return (try? StatusResponse.decode(end.body))?.leader == nil
    }

    /// Asks the other nodes for an answer that is not doubtful, for about a second.
    private func search(
        besides endpoint: Endpoint,
        for method: ClientMethod,
        _ deadline: Moment,
        _ ask: (TransportConnection, Int64) async throws -> End
    ) async -> Answer? {
        let start = Moment.now
        let end = start + min(ClientLimits.searchMilliseconds, (deadline - start) / 2)
        var untried = self.state.withLock { start < $0.nextSearch ? [] : $0.nodes.ranking }
        untried.removeAll { $0.address == endpoint.address }
        guard !untried.isEmpty else { return nil }
        while !untried.isEmpty, Moment.now < end, !Task.isCancelled {
            let racers = Array(untried.prefix(ClientLimits.racersMax))
            for dial in await self.pool.race(racers, within: max(1, end - .now)) {
                untried.removeAll { $0.address == dial.endpoint.address }
                let timeout = max(1, min(ClientLimits.searchMilliseconds, deadline - .now))
                guard let connection = try? dial.connection.get(),
                    let found = try? await ask(connection, timeout),
                    !CallPlan.isTransient(found.status), !self.isDoubtful(found, of: method)
                else { continue }
                self.state.withLock { $0.nodes.settle(at: dial.endpoint) }
                return (found, self.identified(dial.endpoint, by: connection))
            }
        }
        // The other calls of the same command do not wait again.
        if self.configuration.choice != .asGiven {
            self.state.withLock { $0.nextSearch = .now + ClientLimits.searchPauseMilliseconds }
        }
        return nil
    }

    /// Does `body` on one endpoint after the other as the plan says.
    func attempt<Success: Sendable>(
        isWrite: Bool,
        until deadline: Moment,
        _ body: @Sendable (TransportConnection, Endpoint, Int64) async throws -> Success
    ) async throws(BanderaError) -> Success {
        guard Moment.now < deadline else {
            throw BanderaError(.timedOut, "the time was over before the next request was sent")
        }
        var generator = SystemRandomNumberGenerator()
        var round = self.state.withLock { $0.nodes.ranking }
        var plan = CallPlan(isWrite: isWrite, endpointCount: round.count, deadline: deadline)
        var untried = round
        var hasReported = false
        while !Task.isCancelled {
            if untried.isEmpty {
                untried = round
                if plan.awaitsLeader, !hasReported { self.configuration.reportWaiting(plan.report) }
                hasReported = plan.awaitsLeader
            }
            let racers = self.state.withLock { $0.nodes.racers(among: untried) }
            var decision = CallPlan.Decision.retry(at: .now)
            for dial in await self.pool.race(racers, within: plan.connectTimeout(now: .now)) {
                var endpoint = dial.endpoint
                let failure: CallFailure
                do {
                    let connection = try dial.connection.get()
                    endpoint = self.identified(endpoint, by: connection)
                    let failed = round.filter { !untried.contains($0) }
                    if await self.discoversHome(at: endpoint, connection, failed, deadline) {
                        round = self.state.withLock { $0.nodes.ranking }
                        plan = CallPlan(
                            isWrite: isWrite,
                            endpointCount: round.count,
                            deadline: deadline
                        )
                        untried = round
                        break
                    }
                    let success = try await body(
                        connection,
                        endpoint,
                        plan.attemptTimeout(now: .now)
                    )
                    self.state.withLock { $0.nodes.settle(at: endpoint) }
                    return success
                } catch let error as BanderaError {
                    throw error
                } catch {
                    failure =
                        (error as? Status).map(CallFailure.ended) ?? CallFailure(dialing: error)
                }
                untried.removeAll { $0.address == endpoint.address }
                decision = plan.failed(failure, at: endpoint, now: .now, using: &generator)
            }
            switch decision {
            case .giveUp(let error): throw Task.isCancelled ? plan.cancelled() : error
            case .retry(let moment):
                let pause = moment - Moment.now
                if pause > 0 { try? await Task.sleep(for: .milliseconds(pause)) }
            }
        }
        throw plan.cancelled()
    }

    private func identified(_ endpoint: Endpoint, by connection: TransportConnection) -> Endpoint {
        let peer = connection.peerSettings
        return self.state.withLock {
            $0.nodes.identified(endpoint, node: peer.nodeID, region: peer.region)
        }
    }
}

extension TransportConnection {
    /// Whether the node says that it is cut off from the cluster or behind it.
    func isStale(within milliseconds: Int64) async -> Bool {
        await self.result(
            of: ClientMethod.whoAmI.rawValue,
            body: WhoAmIRequest().encode(),
            timeout: .milliseconds(milliseconds)
        ).isStale
    }
}
