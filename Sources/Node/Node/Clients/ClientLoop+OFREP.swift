internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Gateway
internal import Service

/// Requests of OpenFeature's clients, and of caches.
extension ClientLoop {
    func answerOFREP(_ call: WebCall) {
        call.dialect = OFREPDialect(call.request)
        if let ticket = OFREPRouter.ticket(in: call.request) {
            self.follow(call, with: ticket)
            return
        }
        self.dispatch(call, method: "ofrep/v1") { caller throws(Status) in
            let asked = try OFREPRouter.read(call.request, by: caller.authority)
            // Otherwise it would look as if there were no flag.
            guard
                self.store.hasEnvironment(asked.environment)
                    || !caller.authority.permits(.evaluate, in: asked.environment)
            else { throw .noEnvironment(asked.environment) }
            self.allowPages(of: self.store.environment(asked.environment), to: call)
            call.packer = asked.packer { context in
                let ticket = Ticket(
                    .events,
                    for: asked.environment,
                    context: context,
                    signature: asked.signature
                ).text(for: caller, in: self.store)
                // A client with a context that no address can have asks again by itself.
                return ticket.flatMap { OFREPRouter.fits($0) ? $0 : nil }
            }
            return (asked.call, [])
        } watch: { _ throws(Status) in
            preconditionFailure("evaluations are no watches")
        }
    }

    /// Tells a client of OFREP when its values change.
    private func follow(_ call: WebCall, with text: String) {
        call.ticket = (text, .events)
        self.dispatch(call, method: "ofrep/v1") { _ throws(Status) in
            let ticket = try Ticket.open(text, for: .events, in: self.store, now: self.now).ticket
            self.allowPages(of: self.store.environment(ticket.environment), to: call)
            let request = WatchRequest(
                environment: ticket.environment,
                context: ticket.context ?? EvaluationContext(targetingKey: ""),
                signature: ticket.signature
            )
            return (.watch(request), [])
        } watch: { request throws(Status) in
            let stream = EventStream(
                call,
                in: .refetch,
                of: request.environment,
                greeting: self.missedRefetch(of: call)
            )
            try self.watch(stream, request)
        }
    }

    /// Tells a client that comes back to fetch its values again, if anything changed since.
    private func missedRefetch(of call: WebCall) -> [UInt8] {
        let now = self.place
        // A cluster that was restored may be at an earlier revision.
        guard let place = call.request.header("last-event-id").flatMap({ EventPlace($0) }),
            place != now
        else { return [] }
        var bytes: [UInt8] = []
        WatchMessage.writeRefetch(id: now.text, to: &bytes)
        return bytes
    }

    // MARK: Caches

    /// Makes the addresses under which an environment's answers are read through caches.
    func publish(_ call: WebCall) {
        do throws(Status) {
            guard call.request.verb == "POST" else { throw .notAllowed(["POST"]) }
            let caller = try self.caller(of: call)
            let names = call.request.address.path.dropFirst(APIRouter.root.count + 1)
            let environment = EnvironmentID(
                organization: names[names.startIndex],
                environment: names[names.startIndex + 1]
            )
            let asked = MethodCall.rules(RulesRequest(environment: environment))
            try self.surroundings.access.check(caller, makes: asked, in: self.store)
            guard self.store.hasEnvironment(environment) else { throw .noEnvironment(environment) }
            var tickets: [(purpose: Ticket.Purpose, text: String)] = []
            for purpose in [Ticket.Purpose.rules, .values] {
                guard let text = Ticket(purpose, for: environment).text(for: caller, in: self.store)
                else {
                    throw Status(
                        code: .failedPrecondition,
                        message:
                            "published addresses end with the token that asks for them: ask with a token "
                            + "of the organization, such as one of the role server_sdk",
                        detail: ErrorDetail(reason: "TOKEN_OF_ORGANIZATION_NEEDED")
                    )
                }
                tickets.append((purpose, text))
            }
            call.respond(PublishedRouter.addresses(tickets))
        } catch {
            call.refuse(error)
        }
    }

    /// Refuses a revision of before the cluster was restored; says of the present rules where they stay.
    private func locate(
        _ call: WebCall,
        _ ticket: String,
        _ purpose: Ticket.Purpose
    ) throws(Status) {
        guard purpose == .rules else { return }
        guard let place = PublishedRouter.place(in: call.request) else {
            call.headers.append(PublishedRouter.location(ticket, at: self.place))
            return
        }
        guard place.epoch == 0 || place.epoch == self.store.cluster.epoch(at: place.revision) else {
            throw Status(
                code: .notFound,
                message: "the cluster was restored to an earlier revision since"
            )
        }
    }

    /// Where the state is now.
    private var place: EventPlace {
        let revision = self.store.applied
        return EventPlace(revision: revision, epoch: self.store.cluster.epoch(at: revision))
    }

    func answerPublished(_ call: WebCall) {
        call.dialect = PublishedDialect()
        guard let (text, purpose) = PublishedRouter.ticket(in: call.request) else {
            call.refuse(Status(code: .notFound, message: "the address is not complete"))
            return
        }
        call.ticket = (text, purpose)
        self.dispatch(call, method: "published") { _ throws(Status) in
            let ticket = try Ticket.open(text, for: purpose, in: self.store, now: self.now).ticket
            self.allowPages(of: self.store.environment(ticket.environment), to: call)
            let found = try PublishedRouter.read(call.request, in: ticket.environment)
            guard !self.isBehind else {
                throw .nodeBehind(retryAfter: NodeLimits.behindRetryMilliseconds)
            }
            try self.locate(call, text, purpose)
            call.packer = found.packer
            return (found.asked, [])
        } watch: { _ throws(Status) in
            preconditionFailure("published answers are no watches")
        }
    }
}
