internal import BanderaClientProtocol
internal import BanderaWire
package import Doors
internal import FlagStore
internal import Flags
internal import Service

/// The cacheable URLs at `/published`.
package struct PublishedDoor: WebDoor {
    private let host: any DoorHost

    package init(host: any DoorHost) { self.host = host }

    package func serves(_ path: [String]) -> Bool { path.starts(with: PublishedRouter.root) }

    package func answer(_ call: WebCall) {
        call.dialect = PublishedDialect()
        guard let (text, purpose) = PublishedRouter.ticket(in: call.request) else {
            call.refuse(Status(code: .notFound, message: "the address is not complete"))
            return
        }
        call.ticket = (text, purpose)
        self.host.dispatch(call, method: "published") { _ throws(Status) in
            let ticket = try Ticket.open(
                text,
                for: purpose,
                in: self.host.store,
                now: self.host.now
            ).ticket
            call.allowPages(of: self.host.store.environment(ticket.environment))
            let found = try PublishedRouter.read(call.request, in: ticket.environment)
            try self.host.checkCurrent()
            try self.locate(call, text, purpose)
            call.packer = found.packer
            call.compressAnswer()
            return (found.asked, [])
        }
    }

    /// Creates the URLs of an environment; the API has this request.
    func publish(_ call: WebCall) {
        do throws(Status) {
            guard call.request.verb == "POST" else { throw .notAllowed(["POST"]) }
            let caller = try self.host.caller(of: call)
            let names = call.request.address.path.dropFirst(APIRouter.root.count + 1)
            let environment = EnvironmentID(
                organization: names[names.startIndex],
                environment: names[names.startIndex + 1]
            )
            let asked = MethodCall.rules(RulesRequest(environment: environment))
            try self.host.authorize(asked, by: caller)
            guard self.host.store.hasEnvironment(environment) else {
                throw .noEnvironment(environment)
            }
            var tickets: [(purpose: Ticket.Purpose, text: String)] = []
            for purpose in [Ticket.Purpose.rules, .values] {
                guard
                    let text = Ticket(purpose, for: environment).sealed(
                        for: caller,
                        in: self.host.store
                    )?.text
                else {
                    throw Status(
                        code: .failedPrecondition,
                        message:
                            "published addresses end with the token that asks for them: ask with a token "
                            + "of the organization, such as one of the role server_sdk",
                        detail: ErrorDetail(reason: .tokenOfOrganizationNeeded)
                    )
                }
                tickets.append((purpose, text))
            }
            call.respond(PublishedRouter.addresses(tickets, prefix: call.request.prefix))
        } catch {
            call.refuse(error)
        }
    }

    /// Rejects a revision from before a restore, and adds the permanent URL to the current rules.
    private func locate(
        _ call: WebCall,
        _ ticket: String,
        _ purpose: Ticket.Purpose
    ) throws(Status) {
        guard purpose == .rules else { return }
        guard let place = PublishedRouter.place(in: call.request) else {
            call.headers.append(
                PublishedRouter.location(
                    ticket,
                    at: self.host.store.place,
                    prefix: call.request.prefix
                )
            )
            return
        }
        guard place.epoch == 0 || place.epoch == self.host.store.cluster.epoch(at: place.revision)
        else {
            throw Status(
                code: .notFound,
                message: "the cluster was restored to an earlier revision since"
            )
        }
    }
}
