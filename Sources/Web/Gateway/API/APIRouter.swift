package import BanderaClientProtocol
package import BanderaWire
package import Flags
package import Service

/// Finds what a request of the API asks for.
package enum APIRouter {
    /// Where all addresses of the API begin.
    package static let root = ["api", "v1"]

    /// By the number of parts in their paths.
    private static let routes = Dictionary(
        grouping: APIRoute.declared + APIRoute.declaredSets + APIRoute.written
            + APIRoute.ofChangeSets + APIRoute.ofFiles
            + APIRoute.ofRevisions,
        by: \.partCount
    )

    /// What is called, and how it is answered.
    package struct Found {
        package let packer: any AnswerPacker
        /// What is called.
        package let asked: MethodCall
        /// Set if the request continues the watch that is asked for, instead of opening it.
        var acknowledgement: StreamAcknowledgement?
        /// Ends the call instead, once it is known that the caller has the right to it.
        var refusal: Status?

        package var isEvaluation: Bool {
            switch self.asked {
            case .evaluate, .evaluateAll: true
            default: false
            }
        }
    }

    /// Reads a request.
    ///
    /// - Parameters:
    ///   - present: what a `PATCH` or `PUT` changes, as it is now.
    ///   - listRevision: the last change of that segment or of its parts.
    package static func read(
        _ request: WebRequest,
        present: () -> Value? = { nil },
        listRevision: () -> Revision? = { nil }
    ) throws(Status) -> Found {
        let (route, variables) = try self.route(of: request)
        do throws(FlagsError) {
            let parameters = try APIParameters(request, for: route, variables, present)
            var call = try route.read(try parameters.reader(of: route.names))
                .withOptions(parameters.terms)
            try parameters.checkTime(of: call)
            try parameters.checkConfirmation(of: call)
            if parameters.isReadWithoutIDs { call.keepUnreadIDs(of: present) }
            var terms = parameters.terms
            call.checkUnreadIDs(changedAt: listRevision, since: terms.basedOn)
            let refusal = try call.revise(present, on: &terms)
            var found = Self.found(call, of: request, with: parameters, on: terms)
            found.refusal = refusal
            return found
        } catch {
            throw Status(
                code: .invalidArgument,
                message: route.message(of: error),
                detail: ErrorDetail(reason: .invalid)
            )
        }
    }

    private static func found(
        _ call: APICall,
        of request: WebRequest,
        with parameters: APIParameters,
        on terms: ChangeTerms
    ) -> Found {
        switch call.kind {
        case .read(.watch(var watch)):
            if let place = request.header("last-event-id").flatMap({ EventPlace($0) }) {
                watch.continue(from: place)
            }
            return Found(packer: call.packer, asked: .watch(watch))
        case .read(.reportUsage(var report)):
            if report.units.count == 1, report.units[0].signature.isEmpty {
                report.units[0].signature = request.header("bandera-context-signature") ?? ""
            }
            return Found(packer: call.packer, asked: .reportUsage(report))
        case .report(var report):
            report.json = request.body
            return Found(packer: call.packer, asked: .reportUsage(report))
        case .acknowledge(let acknowledgement):
            return Found(
                packer: call.packer,
                asked: .watch(WatchRequest(environment: acknowledgement.environment)),
                acknowledgement: acknowledgement
            )
        case .read(.change(var set)):
            set.markFloats(at: ChangeRequest.floatParts(in: request.body))
            return Found(packer: call.packer, asked: .change(set))
        case .read(.apply(var set)):
            set.files = [FileText(name: "body", content: request.body)]
            return Found(packer: call.packer, asked: .apply(set))
        case .read(.editSegment(var set)):
            set.file = request.body
            return Found(packer: call.packer, asked: .editSegment(set))
        case .read(let asked):
            return Found(packer: call.packer, asked: asked)
        case .administer(let action):
            return Found(
                packer: call.packer,
                asked: .administer(AdministerRequest(command: action))
            )
        case .change(let command):
            let write = parameters.write(command, on: terms)
            guard !terms.at.isEmpty else {
                let packer = ChangePacker(command, on: terms, of: call)
                return Found(packer: packer, asked: .write(write))
            }
            var set = ChangeRequest(
                organization: command.organization,
                changes: [write],
                terms: terms
            )
            // The write has it.
            set.terms.basedOn = nil
            return Found(packer: DocumentPacker(set), asked: .change(set))
        }
    }

    /// The verbs that an address takes.
    package static func verbs(at address: WebAddress) -> [String] {
        var verbs: [String] = []
        for found in self.routes(at: address) where !verbs.contains(found.route.verb.rawValue) {
            verbs.append(found.route.verb.rawValue)
        }
        return verbs
    }

    private static func routes(
        at address: WebAddress
    ) -> [(route: APIRoute, variables: [Value.Field])] {
        let path = Array(address.path.dropFirst(self.root.count))
        let routes = self.routes[path.count] ?? []
        return routes.indices.compactMap { index in
            routes[index].match(path).map { (routes[index], $0) }
        }
    }

    private static func route(
        of request: WebRequest
    ) throws(Status) -> (APIRoute, [Value.Field]) {
        let found = self.routes(at: request.address)
        if let route = found.first(where: { $0.route.verb.rawValue == request.verb }) {
            return route
        }
        guard found.isEmpty else { throw .notAllowed(self.verbs(at: request.address)) }
        throw Status(
            code: .notFound,
            message: "there is no such address; /api/v1 lists what there is"
        )
    }
}

extension APIRoute {
    /// Refuses a parameter of the query that nobody reads.
    func check(_ parameter: WebAddress.Parameter) throws(FlagsError) {
        guard let names, !names.contains(parameter.name) else { return }
        let said = self.variables
        var known = names.filter { $0 != self.bodyName && !said.contains($0) }
        if self.takesOptions { known += ["reason", "dry_run", "proposal", "at"] }
        throw FlagsError(
            .invalidDocument,
            "there is no parameter \(parameter.name)"
                + (known.isEmpty ? " here" : "; there are: " + known.joined(separator: ", ")),
            member: parameter.name
        )
    }

    private var bodyName: String? {
        if case .member(let name) = self.body { name } else { nil }
    }

    /// What is wrong with a request, without the name that its body has only here.
    func message(of error: FlagsError) -> String {
        guard case .member(let name) = self.body, let parts = error.phrase.arguments(if: .inMember),
            parts[0].literal == name
        else { return error.message }
        return parts[1].english
    }
}

extension WatchRequest {
    /// Leaves out what a client has already.
    mutating func `continue`(from place: EventPlace) {
        self.from = place.revision
        self.epoch = place.epoch
        self.hasBasis = true
    }
}
