internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Gateway
internal import MCP
internal import Panel
internal import Replica
internal import Service
internal import WebAssets

/// Requests that came over HTTP: the same methods, rights and quotas as those of the binary protocol.
extension ClientLoop: GatewayService {
    func received(_ call: WebCall) {
        self.collect()
        let path = call.request.address.path
        do throws(Status) {
            try SecretCheck.check(call.request)
        } catch {
            call.refuse(error)
            return
        }
        self.surroundings.requestLog.observe(call)
        guard call.request.verb != "OPTIONS" else {
            let environment = self.environment(at: path)
            call.respond(CrossOrigin.preflight(call.request, for: environment))
            return
        }
        if path.starts(with: APIRouter.root) {
            self.answerAPI(call)
        } else if path.starts(with: OFREPRouter.root) {
            self.answerOFREP(call)
        } else if path == MCPEndpoint.path {
            self.answerAssistant(call)
        } else if path.starts(with: PublishedRouter.root) {
            self.answerPublished(call)
        } else if path.starts(with: PanelAddress.root) {
            self.answerPanel(call)
        } else if path.count == 1, let monitoring = MonitoringPath(rawValue: path[0]) {
            self.answerMonitoring(call, at: monitoring)
        } else if let file = BrowserFiles.response(for: call.request) {
            call.respond(file)
        } else {
            call.refuse(Status(code: .notFound, message: "there is nothing here; see /api/v1"))
        }
    }

    private func answerAPI(_ call: WebCall) {
        self.allowPages(of: self.environment(at: call.request.address.path), to: call)
        if let page = APIPages.page(for: call.request) {
            call.respond(page)
            return
        }
        if PublishedRouter.isAskedFor(call.request) {
            self.publish(call)
            return
        }
        guard !self.follows(call) else { return }
        self.dispatch(call, method: "api/v1") { caller throws(Status) in
            try self.read(call, by: caller)
        } watch: { request throws(Status) in
            try self.watch(EventStream(call, in: .news, of: request.environment), request)
        }
    }

    /// Finds out what a request of the API asks for.
    func read(
        _ call: WebCall,
        by caller: Caller
    ) throws(Status) -> (asked: MethodCall, packed: [UInt8]) {
        let path = call.request.address.path.dropFirst(APIRouter.root.count)
        if call.request.verb == "GET", caller.authority.organization.isEmpty,
            path.first == "organizations", let id = path.dropFirst().first,
            self.store.organization(id) == nil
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
        guard !self.isBehind || found.isEvaluation else {
            throw .nodeBehind(retryAfter: NodeLimits.behindRetryMilliseconds)
        }
        call.packer = found.packer
        guard case .write(var request) = found.asked else { return (found.asked, []) }
        if call.request.verb == "PUT" {
            request.command = request.command.replacing(in: self.store)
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
        return self.store.flag(environment, FlagKey(names[4]))?.flag
    }

    // MARK: Pages of other origins

    /// The environment that an address of the API names.
    private func environment(at path: [String]) -> Environment? {
        let rest = path.dropFirst(APIRouter.root.count)
        guard path.starts(with: APIRouter.root), rest.first == "environments", rest.count > 2 else {
            return nil
        }
        let names = Array(rest.dropFirst().prefix(2))
        return self.store.environment(
            EnvironmentID(organization: names[0], environment: names[1])
        )
    }

    /// Lets a browser hand the answer to a page, if the environment names its origin.
    func allowPages(of environment: Environment?, to call: WebCall) {
        call.headers += CrossOrigin.headers(of: call.request, for: environment)
    }

    // MARK: Connections

    func cancelled(_ call: WebCall) {
        self.stopFollowing(call)
        // The job counts against its limits until its task has ended.
        self.panelJobs[ObjectIdentifier(call)]?.task.cancel()
        self.abandon(call)
    }

    func writable(_ call: WebCall) {
        guard let watch = call.userState as? WatchConnections.Watch else { return }
        self.hub.resume(watch.slot)
        self.scheduleTurn()
    }

    func stopping(_ call: WebCall) {
        self.cancelled(call)
        // Ends a stream, and sends a held call to another node.
        call.refuse(.answersStopped)
    }
}
