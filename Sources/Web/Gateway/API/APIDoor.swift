internal import BanderaClientProtocol
internal import BanderaWire
package import Doors
internal import FlagStore
internal import Flags
internal import Service

/// The HTTP API at `/api/v1`.
package struct APIDoor: WebDoor {
    private let host: any DoorHost
    private let followed: FollowedAnswers

    package init(host: any DoorHost) {
        self.host = host
        self.followed = FollowedAnswers(host: host)
    }

    package func serves(_ path: [String]) -> Bool { path.starts(with: APIRouter.root) }

    package func answer(_ call: WebCall) {
        call.allowPages(of: self.environment(of: call.request))
        if let page = APIPages.page(for: call.request) {
            call.respond(page)
        } else if PublishedRouter.isAskedFor(call.request) {
            PublishedDoor(host: self.host).publish(call)
        } else if FollowedAnswers.isAskedFor(call.request) {
            self.followed.follow(call)
        } else {
            self.host.dispatch(call, method: "api/v1") { caller throws(Status) in
                try self.read(call, by: caller)
            } watch: { request throws(Status) in
                try self.host.watch(EventStream(call, in: .news, of: request.environment), request)
            }
        }
    }

    package func allowsOrigin(of request: WebRequest) -> Bool {
        CrossOrigin.isAllowed(
            by: CrossOrigin.headers(of: request, for: self.environment(of: request))
        )
    }

    package func cancelled(_ call: WebCall) { self.followed.stopFollowing(call) }

    /// Translates a request into a call of a method.
    private func read(
        _ call: WebCall,
        by caller: Caller
    ) throws(Status) -> (asked: MethodCall, packed: [UInt8]) {
        let path = call.request.address.path.dropFirst(APIRouter.root.count)
        if call.request.verb == "GET", caller.authority.organization.isEmpty,
            path.first == "organizations", let id = path.dropFirst().first,
            self.host.store.organization(id) == nil
        {
            throw Status(code: .notFound, message: "there is no organization \(id)")
        }
        let limit = APIRouter.bodyBytesMax(at: call.request.address, for: caller.authority.role)
        guard call.request.body.count <= limit else {
            throw Status(
                code: .resourceExhausted,
                message: "an application may not send more than \(limit) bytes",
                detail: ErrorDetail(reason: "BODY_TOO_LARGE")
            )
        }
        let found = try APIRouter.read(call.request) {
            self.flag(at: path, for: caller.authority)?.document
        }
        // Evaluations say that they may be old; everything else is better asked of another node.
        if !found.isEvaluation { try self.host.checkCurrent(isWrite: found.asked.isChange) }
        call.packer = found.packer
        if case .topology = found.asked, caller.authority.role == .clientSDK {
            call.packer = PublicTopologyPacker(base: found.packer)
        }
        guard case .write(var request) = found.asked else { return (found.asked, []) }
        if call.request.verb == "PUT" {
            request.command = request.command.replacing(in: self.host.store)
        }
        // Read back as it goes into the log: whatever a node could not read there is refused here.
        let packed = request.encode()
        do throws(WireError) {
            return (try MethodCall(.write, packed), packed)
        } catch {
            let code: Refusal.Code = error.code == .tooLarge ? .limitExceeded : .invalid
            throw Status(Refusal(code: code, message: error.message))
        }
    }

    /// The flag that the address of a change names, if the caller may read it.
    private func flag(at path: ArraySlice<String>, for authority: Authority) -> Flag? {
        let names = Array(path)
        guard names.count == 5, names[0] == "environments", names[3] == "flags" else { return nil }
        let environment = EnvironmentID(organization: names[1], environment: names[2])
        guard authority.permits(.readFlags, in: environment) else { return nil }
        return self.host.store.flag(environment, FlagKey(names[4]))?.flag
    }

    /// The environment that the path names.
    private func environment(of request: WebRequest) -> Environment? {
        let path = request.address.path.dropFirst(APIRouter.root.count)
        guard path.first == "environments", path.count > 2 else { return nil }
        let first = path.startIndex
        return self.host.store.environment(
            EnvironmentID(organization: path[first + 1], environment: path[first + 2])
        )
    }
}
