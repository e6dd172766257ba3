internal import BanderaValues
package import BanderaWire
package import Doors
internal import Service

/// A door that serves some paths of the HTTP port, on one event loop.
package protocol WebDoor {
    /// Whether its callers show bearer tokens of the cluster; by default they do.
    var takesTokens: Bool { get }
    /// Whether a path belongs to this door.
    func serves(_ path: [String]) -> Bool
    /// Answers a request, at once or later.
    func answer(_ call: WebCall)
    /// Whether the page that sends a CORS preflight may send its request; by default it may not.
    func allowsOrigin(of request: WebRequest) -> Bool
    /// Stops the door's own work for a call whose client has gone.
    func cancelled(_ call: WebCall)
}

extension WebDoor {
    package var takesTokens: Bool { true }
    package func allowsOrigin(of request: WebRequest) -> Bool { false }
    package func cancelled(_ call: WebCall) {}
}

/// Hands each HTTP request of an event loop to the first door that serves its path.
package final class WebRouter: GatewayService {
    package let commonHeaders: [WebResponse.Field]
    package let grpc: GRPCDoor?
    private let host: any DoorHost
    private let doors: [any WebDoor]
    private let count: (Int, WebCall?) -> Void
    private let observe: (WebCall) -> Void

    /// - Parameters:
    ///   - count: receives the status of every response.
    ///   - observe: sees each request whose URL is safe to log, before its door.
    package init(
        host: any DoorHost,
        doors: [any WebDoor],
        grpc: GRPCDoor? = nil,
        commonHeaders: [WebResponse.Field] = [],
        count: @escaping (Int, WebCall?) -> Void,
        observe: @escaping (WebCall) -> Void
    ) {
        self.commonHeaders = commonHeaders
        self.count = count
        self.host = host
        self.doors = doors
        self.grpc = grpc
        self.observe = observe
    }

    package func received(_ call: WebCall) {
        self.host.collect()
        call.isStale = (try? self.host.checkCurrent()) == nil
        do throws(Status) {
            try SecretCheck.check(call.request, hasToken: call.token != nil)
        } catch {
            return call.refuse(error)
        }
        self.observe(call)
        if call.request.header(NodeHeaders.standby) == "1" {
            call.isStandbyRequest = (try? self.host.caller(of: call)) != nil
        }
        let door = self.door(for: call)
        if call.request.verb == "OPTIONS" {
            let isAllowed = door?.allowsOrigin(of: call.request) ?? false
            call.respond(CrossOrigin.preflight(call.request, isAllowed: isAllowed))
        } else if let door {
            guard door.takesTokens, self.host.needsCatchUp(for: call) else {
                return door.answer(call)
            }
            self.host.catchUp(for: call) { door.answer(call) }
        } else if call.request.address.path.isEmpty, call.request.verb == "GET",
            call.request.header("accept")?.contains("text/html") == true
        {
            let location = "\(call.request.prefix)/panel"
            call.respond(WebResponse(status: 302, headers: [("location", location)]))
        } else {
            call.refuse(.noSuchPath)
        }
    }

    package func responds(status: Int, to call: WebCall?) { self.count(status, call) }

    package func cancelled(_ call: WebCall) {
        self.door(for: call)?.cancelled(call)
        self.host.abandon(call)
    }

    package func writable(_ call: WebCall) { self.host.resumeWatch(of: call) }

    package func stopping(_ call: WebCall) {
        self.cancelled(call)
        // Ends a stream, and sends a held call to another node.
        call.refuse(.shuttingDown)
    }

    private func door(for call: WebCall) -> (any WebDoor)? {
        self.doors.first { $0.serves(call.request.address.path) }
    }
}

@available(*, unavailable)
extension WebRouter: Sendable {}

extension Status {
    /// No door has anything at the path.
    package static let noSuchPath = Status(
        code: .notFound,
        message: "there is nothing here; see /api/v1 or /panel"
    )
}
