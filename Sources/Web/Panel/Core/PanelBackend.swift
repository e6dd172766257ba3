package import BanderaClientProtocol
package import BanderaWire
package import Flags
package import Service
package import TimeZones
package import Views

/// The services of a node that answer one request of the panel.
package protocol PanelBackend: SignInBackend {
    /// The timers and tasks of the node.
    var runtime: any Runtime { get }

    /// Counts the request against the limit of its caller's organization.
    func admit(_ caller: Caller, isLive: Bool) async throws(Status)

    /// Checks the right to a method without calling it, and counts that for the audit log.
    func authorize(_ call: MethodCall, for view: CallerView) throws(Status)

    /// Calls a method of the service layer with a packed request, and returns the packed answer.
    func call(
        _ method: ClientMethod,
        _ request: [UInt8],
        as credentials: Credentials
    ) async throws(Status) -> [UInt8]

    /// Reads the records of an environment on one of the record store's threads.
    func records<Found: Sendable>(
        of environment: EnvironmentID,
        for view: CallerView,
        _ read: @escaping @Sendable (EnvironmentRecords) throws(Status) -> Found
    ) async throws(Status) -> Found

    /// Runs the Prometheus queries of a command that the caller may make, and returns warnings about them.
    func checkQueries(of command: Command) async throws(Status) -> [Phrase]

    /// The latest drill reports, or the one with a name; `nil` if the node has no folder for them.
    func drills(named name: String?) async -> [SavedDrill]?

    /// Counts a refusal for the audit log.
    func countDenied(_ method: ClientMethod, of organization: String, for view: CallerView)

    /// Updates a page in its turn, so that one organization's open pages cannot occupy the node.
    func inTurn<Found>(
        of organization: String,
        _ render: () async throws -> Found
    ) async throws -> Found

    /// Has an element after each change of an organization, and every few seconds.
    func changes(of organization: String) async -> AsyncStream<Void>

    /// Sends a server-sent event; the first one turns the response into a stream.
    ///
    /// - Returns: `false` if the event was dropped, because the client does not keep up.
    @discardableResult
    func send(event: String, _ data: Value) async -> Bool

    /// A time zone by its IANA name; `nil` if the machine has no such zone.
    func timeZone(named name: String) -> TimeZoneRules?
}

extension PanelBackend {
    /// Calls a method of the service layer.
    func ask<Request: MethodRequest>(
        _ request: Request,
        as credentials: Credentials
    ) async throws(Status) -> Request.Answer {
        let answer = try await self.call(Request.method, request.encode(), as: credentials)
        do throws(WireError) {
            return try Request.Answer.decode(answer)
        } catch {
            throw Status(code: .internal, message: "the answer cannot be read: \(error)")
        }
    }
}
