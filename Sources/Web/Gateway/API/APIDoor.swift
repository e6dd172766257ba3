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
    private let streams: SDKStreams

    package init(host: any DoorHost, streams: SDKStreams) {
        self.host = host
        self.streams = streams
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
        } else if let environment = Self.revised(by: call.request) {
            // A follower may lack the change that the client has just made on another node.
            CatchUpCall.run(for: call, in: environment, on: self.host) { self.dispatch(call) }
        } else {
            self.dispatch(call)
        }
    }

    package func allowsOrigin(of request: WebRequest) -> Bool {
        CrossOrigin.isAllowed(
            by: CrossOrigin.headers(of: request, for: self.environment(of: request))
        )
    }

    package func cancelled(_ call: WebCall) { self.followed.stopFollowing(call) }

    private func dispatch(_ call: WebCall) {
        var acknowledgement: StreamAcknowledgement?
        self.host.dispatch(call, method: "api/v1") { caller throws(Status) in
            let found = try self.find(call, by: caller)
            acknowledgement = found.acknowledgement
            return try self.methodCall(for: found, of: call)
        } watch: { request throws(Status) in
            guard var acknowledgement else { return try self.watch(request, for: call) }
            guard acknowledgement.server != 0 else { throw .noStream }
            acknowledgement.owner = call.streamOwner
            self.host.deliver(acknowledgement) { failure in
                if let failure { return call.refuse(failure) }
                call.respond(WebResponse(status: 204))
            }
        }
    }

    private func watch(_ request: WatchRequest, for call: WebCall) throws(Status) {
        var request = request
        if request.context == nil { request.level = try call.request.level() }
        request.acceptsEdits = request.level > 0 && call.request.header("bandera-edits") == "1"
        call.explainsEnd = request.level == 0
        let stream: any WatchClient =
            request.level == 0
            ? EventStream(call, in: .news, of: request.environment)
            : try SDKStream(call, request, host: self.host, streams: self.streams)
        try self.host.watch(stream, request)
    }

    /// Reads a request.
    private func find(_ call: WebCall, by caller: Caller) throws(Status) -> APIRouter.Found {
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
                detail: ErrorDetail(reason: .bodyTooLarge)
            )
        }
        let found = try APIRouter.read(call.request) {
            guard path.count == 3 else {
                return self.flag(at: path, for: caller.authority)?.document
                    ?? self.segment(at: path, for: caller.authority)?.definition.document
            }
            return self.environment(of: call.request).flatMap {
                caller.authority.permits(.manageTenancy, in: $0.id) ? $0.document : nil
            }
        } listRevision: {
            Self.object(among: "segments", at: path, for: caller.authority).flatMap { place, key in
                let lookup = { self.host.store.segment(place, $0) }
                return lookup(key)?.stamped(lookup).revision
            }
        }
        if case .topology = found.asked, let id = call.request.header("bandera-stream") {
            call.hasStream = self.streams.isOpen(id)
        }
        if !Self.mayBeStale(found, of: call) {
            try self.host.checkCurrent(isWrite: found.asked.isChange)
        }
        call.packer = found.packer
        if case .topology = found.asked, caller.authority.role == .clientSDK {
            call.packer = PublicTopologyPacker(base: found.packer)
        }
        if let refusal = found.refusal ?? self.absence(of: found.asked, in: call.request) {
            try self.host.authorize(found.asked, by: caller)
            throw refusal
        }
        call.compressAnswer()
        self.showWritten(found.asked, in: call, to: caller.authority)
        return found
    }

    /// The refusal of a `PUT` that would create its object, although `If-Match: *` expects one.
    private func absence(of asked: MethodCall, in request: WebRequest) -> Status? {
        guard request.verb == "PUT", request.header("if-match") == "*",
            case .write(let write) = asked,
            WrittenObject.isMissing(for: write.command, in: self.host.store)
        else { return nil }
        return Status(
            code: .aborted,
            message: "there is no such object: omit If-Match to create it",
            detail: ErrorDetail(reason: .stale)
        )
    }

    /// Has the answer of a creation or a proposal name and show what it has made.
    private func showWritten(_ asked: MethodCall, in call: WebCall, to authority: Authority) {
        guard case .write(let write) = asked else { return }
        let isShown = write.isProposal || call.request.verb != "PATCH"
        call.willAnswer = { [host = self.host] answer in
            if isShown { WrittenObject.add(write, to: &answer, in: host.store, for: authority) }
            WrittenObject.correctTag(of: &answer, to: write, in: host.store)
        }
    }

    /// The environment of a request that is an `ObjectRevision`.
    private static func revised(by request: WebRequest) -> EnvironmentID? {
        guard request.verb == "PUT" || request.verb == "PATCH" else { return nil }
        let path = Array(request.address.path.dropFirst(APIRouter.root.count))
        guard path.first == "environments",
            request.verb == "PUT" ? path.count == 5 && path[3] == "flags" : path.count == 3
        else { return nil }
        return EnvironmentID(organization: path[1], environment: path[2])
    }

    /// Whether a node that is behind answers, and says so; everything else is better asked of another node.
    ///
    /// An SDK without flags takes old ones, and needs the topology to find a better node.
    private static func mayBeStale(_ found: APIRouter.Found, of call: WebCall) -> Bool {
        switch found.asked {
        case .watch(let watch) where watch.context != nil: false
        case .watch: found.acknowledgement != nil || (try? call.request.level()) != 0
        case .topology: call.hasStream
        case .clusterHealth: true
        default: found.isEvaluation
        }
    }

    /// The call of a method, and a write as it goes into the log.
    private func methodCall(
        for found: APIRouter.Found,
        of call: WebCall
    ) throws(Status) -> (asked: MethodCall, packed: [UInt8]) {
        let store = self.host.store
        let request: any MethodRequest
        switch found.asked {
        case .write(var write):
            if call.request.verb == "PUT" { write.command = write.command.replacing(in: store) }
            request = write
        case .change(var set):
            for index in set.changes.indices {
                set.changes[index].command = set.changes[index].command.replacing(in: store)
            }
            request = set
        case .putChannel, .removeChannel: request = found.asked.request
        case _ where found.asked.request is any ChangeSetMessage: request = found.asked.request
        case _ where found.asked.request is any ResourceWrite: request = found.asked.request
        default: return (found.asked, [])
        }
        // Read back as it goes into the log: whatever a node could not read there is refused here.
        let packed = request.encode()
        do throws(WireError) {
            return (try MethodCall(type(of: request).method, packed), packed)
        } catch {
            let code: Refusal.Code = error.code == .tooLarge ? .limitExceeded : .invalid
            throw Status(Refusal(code: code, message: error.message))
        }
    }

    /// The flag that the address of a change names, if the caller may read it.
    private func flag(at path: ArraySlice<String>, for authority: Authority) -> Flag? {
        Self.object(among: "flags", at: path, for: authority).flatMap {
            self.host.store.flag($0, FlagKey($1))?.flag
        }
    }

    private func segment(at path: ArraySlice<String>, for authority: Authority) -> Segment? {
        Self.object(among: "segments", at: path, for: authority).flatMap(self.host.store.segment)
    }

    private static func object(
        among list: String,
        at path: ArraySlice<String>,
        for authority: Authority
    ) -> (EnvironmentID, key: String)? {
        let names = Array(path)
        guard names.count == 5, names[0] == "environments", names[3] == list else { return nil }
        let environment = EnvironmentID(organization: names[1], environment: names[2])
        return authority.permits(.readFlags, in: environment) ? (environment, names[4]) : nil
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
