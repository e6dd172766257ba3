internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

extension ClusterRendering {
    /// The digests of all nodes, a row each.
    static func document(_ verification: ClusterVerification) -> Document {
        let answer = VerificationAnswer(verification: verification)
        let table = Table(
            [
                .numbers("NODE"), .words("NAME"),
                .words("REGION"), .numbers("REVISION"),
                .words("DIGEST"), .words("VERDICT"),
                .words("ERROR"),
            ],
            rows: verification.rows.map { row in
                [
                    String(row.node.id), row.node.name, row.node.region,
                    row.hash == nil ? "" : verification.revision.description,
                    row.hash.map(StateHashResponse.digits) ?? "", answer.verdict(row),
                    row.failure?.message ?? "",
                ]
            }
        )
        return Document(table: table, json: answer)
    }
}
