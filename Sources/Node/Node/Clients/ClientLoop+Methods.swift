internal import BanderaClientProtocol
internal import BanderaWire
internal import Doors
internal import Events
internal import FlagStore
internal import Flags
internal import Ledger
internal import NIOCore
internal import Service

/// Answers calls with what `Service` finds, and waits for what that needs.
extension ClientLoop {
    func dispatch(
        _ call: any ServiceCall,
        method name: String,
        read: (Caller) throws(Status) -> (asked: MethodCall, packed: [UInt8]),
        watch: (WatchRequest) throws(Status) -> Void
    ) {
        let shared = self.watches.shared
        let format = shared.store.cluster.format
        var known: Caller?
        var organization = ""
        var name = name
        var isChange = false
        self.metrics.count { $0.requests += 1 }
        call.isStale = self.isStale
        do throws(Status) {
            let caller = try self.caller(of: call, in: shared.store)
            known = caller
            let (asked, body) = try read(caller)
            name = type(of: asked.request).method.rawValue
            organization = asked.namedOrganization
            isChange = asked.isChange
            try self.surroundings.access.check(caller, makes: asked, in: shared.store)
            try caller.checkContext(of: asked)
            if !call.isRepeated, let read = caller.read(by: asked, at: format) {
                self.surroundings.usage.read(read)
            }
            switch asked {
            case .evaluate, .evaluateAll: self.metrics.count { $0.evaluations += 1 }
            default: break
            }
            if try self.answerOnce(asked, call, caller, packed: body) { return }
            switch asked {
            case .watch(let request): try watch(request)
            case .evaluate(let request)
            where self.isElsewhere(request) && !request.isHidden(from: caller, in: shared.store):
                self.route(request, call)
            // Found by their type, these would cost more.
            case .write(let request): self.answer(request, call, caller, packed: body)
            case .evaluate(let request):
                self.count(request, for: call, caller)
                self.answer(request, call, caller, packed: [])
            case .evaluateAll(let request): self.answer(request, call, caller, packed: [])
            default:
                guard let request = asked.request as? any ServedRequest else {
                    throw Status(
                        code: .unimplemented,
                        message: "this node does not answer \(name)"
                    )
                }
                self.answer(request, call, caller, packed: body)
            }
        } catch {
            if error.code == .permissionDenied || error.code == .unauthenticated {
                self.metrics.count { $0.denied += 1 }
                self.surroundings.usage.denied(
                    known?.counted(name, of: organization, at: format) ?? .anonymous(name)
                )
            }
            if isChange { self.countRefusedWrite(error) }
            call.refuse(error)
        }
    }

    /// Who makes a call, as the replicated state and the clock are now.
    func caller(of call: any ServiceCall) throws(Status) -> Caller {
        try self.caller(of: call, in: self.store)
    }

    func authorize(_ asked: MethodCall, by caller: Caller) throws(Status) {
        try self.surroundings.access.check(caller, makes: asked, in: self.store)
    }

    func countUnauthenticated(method: String) {
        self.surroundings.usage.denied(.anonymous(method))
    }

    private func caller(of call: any ServiceCall, in store: FlagStore) throws(Status) -> Caller {
        do throws(Status) {
            let caller = try self.surroundings.access.caller(
                with: call.credentials,
                in: store,
                now: self.now
            )
            self.usedTokens.add(caller)
            return caller
        } catch {
            // A node that waits to be added knows no tokens; another node may know this one.
            if error.code == .unauthenticated, store.applied == .zero { try self.checkCurrent() }
            throw error
        }
    }

    /// How the state machine's refusal is told to who asked.
    func status(_ refusal: Refusal, of call: any ServiceCall) -> Status {
        guard refusal.needed != nil, let caller = try? self.caller(of: call) else {
            return Status(refusal)
        }
        return Status(refusal, to: caller.authority, in: self.store)
    }

    /// Answers with what the service finds, once this node knows enough.
    func answer<Request: ServedRequest>(
        _ request: Request,
        _ call: any ServiceCall,
        _ caller: Caller,
        packed: [UInt8]
    ) {
        let freshness = request.freshness
        self.whenReadable(freshness.atLeast, freshness.isLinearizable, for: call) {
            call.isStale = self.isStale && !freshness.isLinearizable
            do throws(Status) {
                let context = self.context(of: call, caller, packed: packed)
                try self.finish(call, caller, from: try request.answer(in: context))
            } catch {
                self.refuse(call, request, with: error)
            }
        }
    }

    /// Answers a write that has an idempotency key; `false` for every other call.
    private func answerOnce(
        _ asked: MethodCall,
        _ call: any ServiceCall,
        _ caller: Caller,
        packed: [UInt8]
    ) throws(Status) -> Bool {
        guard call.idempotencyKey != nil, let request = asked.request as? any ServedRequest,
            let keyed = try KeyedCall(call, asking: asked, by: caller, store: { self.store })
        else { return false }
        self.whenReadable(.zero, true, for: keyed) {
            if !keyed.endIfSettled() { self.answer(request, keyed, caller, packed: packed) }
        }
        return true
    }

    /// Gets an answer from where it is.
    private func finish<Answer: WireMessage & Sendable>(
        _ call: any ServiceCall,
        _ caller: Caller,
        from source: AnswerSource<Answer>
    ) throws(Status) {
        switch source {
        case .state(let answer): call.answer(answer)
        case .computed(let organization, let compute):
            self.compute(call, for: organization, compute)
        case .records(let organization, let read):
            let packer = call.packer
            self.readRecords(call, of: organization) { ledger, revision throws(Status) in
                packer.pack(try read(ledger, revision))
            } then: {
                call.answer($0)
            }
        case .nodes(let answer):
            self.ask(.nodes(call) { call.answer(answer($0)) }) { .nodes($0) }
        case .node(let work):
            // Its result does not come from this node's copy of the state.
            call.isStale = false
            try self.perform(work, for: call, caller)
        }
    }

    private func perform(
        _ work: NodeWork,
        for call: any ServiceCall,
        _ caller: Caller
    ) throws(Status) {
        switch work {
        case .write(let write, let packed, let answer):
            self.submit(write, packed: packed, answer, call, caller)
        case .restore(let write, let read):
            let organization = write.command.organization
            self.readRecords(call, of: organization) { ledger, _ throws(Status) in
                Result { () throws(Status) -> Flag in try read(ledger) }
            } then: { flag in
                do throws(Status) {
                    let context = self.context(of: call, caller, packed: [])
                    let source = try write.answer(restoring: try flag.get(), in: context)
                    try self.finish(call, caller, from: source)
                } catch {
                    self.refuse(call, write, with: error)
                }
            }
        case .checkQueries(let write, let packed):
            self.checkQueries(of: write, for: call) { warnings throws(Status) in
                var context = self.context(of: call, caller, packed: packed)
                context.queryWarnings = warnings
                try self.finish(call, caller, from: try write.answer(in: context))
            }
        case .changeSet(let job): self.plan(job, for: call, caller)
        case .transfer(let piece): try self.transfer(piece, for: call, caller)
        case .prepare(let organization, let prepare):
            self.compute(call, for: organization, prepare) { self.resume($0, for: call, caller) }
        case .files(let organization, let prepare):
            self.compute(call, for: organization, isPlan: true, prepare) {
                self.resume($0, for: call, caller)
            }
        case .consult(let organization, let prepare):
            self.readRecords(
                call,
                of: organization,
                { ledger, _ throws(Status) in try prepare(ledger) },
                then: { self.resume($0, for: call, caller) }
            )
        case .reply(let answer): self.reply(answer, to: call)
        case .administer(let action):
            self.ask(.administer(call)) { .administer($0, action) }
        case .count(let report): try self.count(report, for: call, caller)
        case .countRelayed(let usage): try self.count(usage, for: call)
        case .syncRelay(let request): self.sync(request, for: call)
        case .events(let organization, let find):
            self.search(call, of: organization, find) { self.resume($0, for: call, caller) }
        case .localEvents(let request): self.read(request, for: call)
        case .diskUse:
            let folder = self.surroundings.dataFolder
            self.compute(call, for: "") { DiskUseResponse(measuring: folder) }
        case .testChannel(let name): try self.testChannel(name, for: call)
        case .testTenantChannel(let channel): try self.test(channel, for: call)
        case .createSignInLink: try self.createSignInLink(for: call, caller)
        case .changeAccount(let write, let answer):
            self.changeAccount(write, for: call, caller, answer: answer)
        case .wait(let request, let milliseconds):
            try self.wait(for: request, milliseconds: milliseconds, call)
        case .inject(let request): try self.inject(request, for: call, caller)
        case .startBackup: try self.startBackup(for: call, caller)
        case .readBackup(let request): self.readBackup(request, for: call)
        case .holdRecords: try self.holdRecords(call)
        case .digestRecords(let revision): self.digestRecords(call, at: revision)
        }
    }

    /// Goes on with the work that another thread has prepared.
    private func resume(_ work: NodeWork, for call: any ServiceCall, _ caller: Caller) {
        do throws(Status) {
            try self.perform(work, for: call, caller)
        } catch {
            call.refuse(error)
        }
    }

    private func context(
        of call: any ServiceCall,
        _ caller: Caller,
        packed: [UInt8]
    ) -> ServiceContext {
        let uptime = self.surroundings.time.clock.moment - self.surroundings.startedAt
        var context = ServiceContext(
            cluster: self.surroundings.cluster,
            local: self.surroundings.local,
            store: self.watches.shared,
            now: self.now,
            uptimeMilliseconds: UInt64(max(0, uptime.nanoseconds / 1_000_000)),
            caller: caller,
            answerBytesMax: call.answerBytesMax
        )
        context.packed = packed
        context.timeZone = SystemTimeZones.named
        context.signals = self.surroundings.signals
        context.clientLevels = self.surroundings.clientLevels
        context.providers = self.surroundings.access.providers
        context.channels = self.surroundings.notifier
        context.allowsDrills = self.surroundings.drills != nil
        context.eventStorage = self.surroundings.events.keeper.settings.storage
        context.isBehind = self.isBehind
        context.isStale = call.isStale
        context.regionMap = self.surroundings.regionMap
        if let group = self.surroundings.group { context.absentNodes = { group.absent } }
        context.isWatching = call.isWatching || call.hasStream
        context.certificate = call.certificate
        context.authorityExpiresAt = self.surroundings.certificates.authorityExpiresAt
        return context
    }
}

extension CallCount {
    fileprivate static func anonymous(_ method: String) -> CallCount {
        CallCount(actor: "anonymous", organization: "", method: method, count: 1)
    }
}

extension MethodCall {
    /// The organization that the request names, as the caller wrote it; may be empty.
    var namedOrganization: String { self.question(own: .platform).organization }
}
