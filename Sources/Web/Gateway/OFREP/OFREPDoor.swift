internal import BanderaClientProtocol
internal import BanderaWire
package import Doors
internal import FlagStore
internal import Flags
internal import Service

/// The OpenFeature Remote Evaluation Protocol at `/ofrep/v1`.
package struct OFREPDoor: WebDoor {
    private let host: any DoorHost

    package init(host: any DoorHost) { self.host = host }

    package func serves(_ path: [String]) -> Bool { path.starts(with: OFREPRouter.root) }

    /// Allows every origin: the path names no environment, and no request changes anything.
    ///
    /// The response to the request itself decides whether the page may read it.
    package func allowsOrigin(of request: WebRequest) -> Bool { true }

    package func answer(_ call: WebCall) {
        call.dialect = OFREPDialect(call.request)
        if let ticket = OFREPRouter.ticket(in: call.request) {
            self.follow(call, with: ticket)
            return
        }
        call.countsEvaluation = true
        self.host.dispatch(call, method: "ofrep/v1") { caller throws(Status) in
            let asked = try OFREPRouter.read(call.request, by: caller.authority)
            // Otherwise it would look as if there were no flag.
            guard
                self.host.store.hasEnvironment(asked.environment)
                    || !caller.authority.permits(.evaluate, in: asked.environment)
            else { throw self.host.refusal(ofUnknown: asked.environment) }
            call.allowPages(of: self.host.store.environment(asked.environment))
            call.packer = asked.packer(prefix: call.request.prefix) { context in
                let ticket = Ticket(
                    .events,
                    for: asked.environment,
                    context: context,
                    signature: asked.signature
                ).sealed(for: caller, in: self.host.store)
                // A client with a context that no address can have asks again by itself.
                return ticket.flatMap { OFREPRouter.fits($0.text) ? $0 : nil }
            }
            return (asked.call, [])
        }
    }

    /// Tells a client of OFREP when its values change.
    private func follow(_ call: WebCall, with text: String) {
        call.ticket = (text, .events)
        self.host.dispatch(call, method: "ofrep/v1") { _ throws(Status) in
            let ticket = try Ticket.open(
                text,
                for: .events,
                in: self.host.store,
                now: self.host.now
            ).ticket
            call.allowPages(of: self.host.store.environment(ticket.environment))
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
            try self.host.watch(stream, request)
        }
    }

    /// Tells a client that comes back to fetch its values again, if anything changed since.
    private func missedRefetch(of call: WebCall) -> [UInt8] {
        let now = self.host.store.place
        // A cluster that was restored may be at an earlier revision.
        guard let place = call.request.header("last-event-id").flatMap({ EventPlace($0) }),
            place != now
        else { return [] }
        var bytes: [UInt8] = []
        WatchMessage.writeRefetch(id: now.text, to: &bytes)
        return bytes
    }
}
