internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera cluster verify`.
struct ClusterVerifyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "verify",
        abstract: "Check that all nodes have the same records.",
        discussion: """
            Every node computes a digest of its database at the same revision. The cluster stays \
            available. Exit status: 1 if records differ, 5 if a node did not return a digest.

            JSON fields: revision, intact, nodes (id, name, region, digest, verdict, error).
            """
    )

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        try await ClusterSession.run(
            self.connection,
            doing: Texts.cannot("verify", "the cluster's records"),
            limiting: .bulk
        ) { session in
            try await session.require(.manageCluster)
            let verification = try await session.client.verify()
            session.answer(ClusterRendering.document(verification))
            if let failure = Self.failure(verification) { throw failure }
        }
    }

    /// The error of the command; `nil` if all nodes have the same records.
    static func failure(_ verification: ClusterVerification) -> CommandFailure? {
        let differing = verification.differing.map(\.node.id)
        let missing = verification.missing.map(\.node.id)
        if !differing.isEmpty {
            return CommandFailure(
                .failed,
                "the records of \(Texts.nodes(differing)) differ from those of the other nodes "
                    + "at revision \(verification.revision.description)",
                next: verification.common == nil
                    ? "no majority of the nodes has equal records: keep a copy of every data "
                        + "folder, and do not remove a node before you know the cause"
                    : "stop \(Texts.nodes(differing)) and keep a copy of the data folder for "
                        + "analysis; then follow 'bandera help cluster replace'"
            )
        }
        guard verification.isIntact else {
            return CommandFailure(
                .unavailable,
                "\(Texts.nodes(missing)) did not return a digest; the records of the other "
                    + "nodes are equal",
                next: verification.missing.allSatisfy { $0.node.health == .lagging }
                    ? "a lagging node must catch up first: verify again when 'bandera cluster "
                        + "status' shows it as healthy"
                    : Texts.nextUnverified
            )
        }
        return nil
    }
}
