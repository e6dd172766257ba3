internal import BanderaClientProtocol
package import BanderaWire
package import Flags
package import Service

/// Reads requests for what an environment publishes: answers that caches may keep and hand on.
///
/// The address has the right in it, since a cache does not look at who asks.
package enum PublishedRouter {
    /// Where all such addresses begin.
    package static let root = ["published"]

    /// Whether a request asks for the addresses of what an environment publishes.
    package static func isAskedFor(_ request: WebRequest) -> Bool {
        let path = request.address.path.dropFirst(APIRouter.root.count)
        return path.count == 4 && path.first == "environments" && path.last == "publications"
    }

    /// The ticket of an address, and what it must be for; `nil` if it has none.
    package static func ticket(
        in request: WebRequest
    ) -> (text: String, purpose: Ticket.Purpose)? {
        let path = request.address.path
        guard path.count > self.root.count + 1 else { return nil }
        return (path[self.root.count], path[self.root.count + 1] == "values" ? .values : .rules)
    }

    /// The revision that an address names, mostly with its epoch; `nil` for what is now.
    package static func place(in request: WebRequest) -> EventPlace? {
        let path = request.address.path.dropFirst(self.root.count + 1)
        return path.count == 2 && path.first == "rules" ? path.last.flatMap { EventPlace($0) } : nil
    }

    /// Says under which address the rules stay what they are now.
    package static func location(
        _ ticket: String,
        at place: EventPlace,
        prefix: String = ""
    ) -> WebResponse.Field {
        let path = self.root + [ticket, "rules", place.text]
        return ("content-location", prefix + "/" + path.joined(separator: "/"))
    }

    /// Writes the addresses of what an environment publishes.
    package static func addresses(
        _ tickets: [(purpose: Ticket.Purpose, text: String)],
        prefix: String = ""
    ) -> WebResponse {
        var json = JSONWriter()
        json.beginObject()
        for (purpose, ticket) in tickets {
            json.name(purpose.rawValue)
            json.string(([prefix] + self.root + [ticket, purpose.rawValue]).joined(separator: "/"))
        }
        json.endObject()
        return .json(200, json.bytes)
    }

    /// Finds what a request asks for.
    ///
    /// - Parameter environment: that of the ticket.
    package static func read(
        _ request: WebRequest,
        in environment: EnvironmentID
    ) throws(Status) -> APIRouter.Found {
        let path = request.address.path.dropFirst(self.root.count + 1)
        guard request.verb == "GET" else {
            throw .notAllowed(["GET"])
        }
        switch (path.first, path.count) {
        case ("rules", 1): return Self.rules(of: environment, asOf: .zero)
        case ("rules", 2):
            guard let place = self.place(in: request), place.revision > .zero else { break }
            return Self.rules(of: environment, asOf: place.revision)
        case ("values", 1):
            let asked = EvaluateAllRequest(
                environment: environment,
                context: try Self.context(in: request.address)
            )
            return APIRouter.Found(
                packer: BulkPacker(),
                asked: .evaluateAll(asked)
            )
        default: break
        }
        throw Status(
            code: .notFound,
            message: "there are rules, rules/REVISION and values at this address, and nothing else"
        )
    }

    private static func rules(of environment: EnvironmentID, asOf: Revision) -> APIRouter.Found {
        let asked = RulesRequest(environment: environment, asOf: asOf)
        return APIRouter.Found(
            packer: DocumentPacker(asked, only: nil),
            asked: .rules(asked)
        )
    }

    /// The context that the parameters of an address are; a number or a Boolean is a text there.
    private static func context(in address: WebAddress) throws(Status) -> EvaluationContext {
        do throws(FlagsError) {
            if let text = address.parameter("context") {
                return try EvaluationContext(json: text)
            }
            return EvaluationContext(
                targetingKey: "",
                attributes: address.query.map {
                    Value.Field(name: $0.name, value: .string($0.value))
                }
            )
        } catch {
            throw Status(code: .invalidArgument, message: error.message)
        }
    }
}

/// How published answers are told: with how long caches may keep them.
package struct PublishedDialect: WebDialect {
    package init() {}

    package func response(to answer: PackedAnswer, of request: WebRequest) -> WebResponse {
        // What was at a revision is another state after the cluster was restored, but not with its epoch. What is now
        // is shown a moment longer than it is true, rather than keeping somebody waiting, and for a day when no
        // node can be reached.
        let lifetime =
            switch PublishedRouter.place(in: request) {
            case nil: "public, max-age=1, stale-while-revalidate=10, stale-if-error=86400"
            case let place? where place.epoch == 0: "public, max-age=3600"
            case _?: "public, max-age=31536000, immutable"
            }
        let tag = answer.tag.isEmpty ? EntityTag.text(of: answer.body) : answer.tag
        let headers: [WebResponse.Field] = [
            ("cache-control", lifetime),
            ("etag", "\"\(tag)\""),
        ]
        if request.hasTag(tag) { return WebResponse(status: 304, headers: headers) }
        return WebResponse(
            status: 200,
            headers: headers + [("content-type", "application/json")],
            body: answer.body
        )
    }

    package func response(
        to status: Status,
        of request: WebRequest,
        requestID: String
    ) -> WebResponse {
        var response = ProblemDialect().response(to: status, of: request, requestID: requestID)
        response.headers.append(("cache-control", "no-store"))
        return response
    }
}
