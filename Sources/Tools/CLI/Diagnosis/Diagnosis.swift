internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The responses of all nodes to `cluster diagnose`.
struct Diagnosis: Sendable {
    let time: Timestamp
    private(set) var nodes: [NodeDiagnosis] = []

    /// Asks the endpoints of the session, and then the other members that those name.
    init(of session: ClusterSession, at time: Timestamp) async {
        self.time = time
        await self.ask(session.settings.endpoints, in: session)
        let statuses = self.nodes.compactMap { try? $0.status.get() }
        let known = Set(statuses.map(\.answeredBy))
        let others = statuses.flatMap(\.nodes).filter { !known.contains($0.id) }
        await self.ask(others.compactMap { Endpoint($0.clientAddress) }, in: session)
    }

    private mutating func ask(_ endpoints: [Endpoint], in session: ClusterSession) async {
        var asked = Set(self.nodes.map(\.address))
        let new = endpoints.filter { asked.insert($0.address).inserted }
        let outcome = await Concurrently.run(Array(new.indices), limit: new.count) {
            await NodeDiagnosis(asking: new[$0], like: session.client)
        }
        self.nodes += outcome.results.map(\.output)
    }

    /// The nodes that returned anything.
    var answered: [NodeDiagnosis] { self.nodes.filter(\.hasAnswered) }

    /// A node's rejection of the caller, unless another node accepts the caller as an operator.
    var refusal: BanderaError? {
        let isAccepted = self.nodes.contains {
            (try? $0.details.get()) != nil || (try? $0.disk.get()) != nil
        }
        guard !isAccepted else { return nil }
        return self.nodes.flatMap(\.gaps).map(\.error).first { $0.code == .unauthorized }
    }

    /// The output of the command.
    func summary(file: String) -> Document {
        let count = self.answered.count
        let missing = self.nodes.flatMap { node in
            node.gaps.map {
                "Missing from \(node.address) (\($0.part)): \(Table.printable($0.error.message))"
            }
        }
        let lines =
            ["Wrote \(file). Nodes that answered: \(count) of \(self.nodes.count)."] + missing
        return Document(text: lines.joined(separator: "\n")) { json in
            json.beginObject()
            json.member("file", file)
            json.member("answered", count)
            json.member("missing", self.missing)
            json.endObject()
        }
    }
}
