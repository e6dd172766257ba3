internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import FlagStore
internal import Flags

/// Completions that ask the cluster; a shell waits for them, so they give up soon, and in silence.
extension CompletionKind {
    static var flags: CompletionKind {
        Self.asking { client, place in
            try await client.listFlags(in: try place.requiredEnvironment()).flags.map(
                \.key.rawValue
            )
        }
    }

    static var segments: CompletionKind {
        Self.asking { client, place in
            try await client.segments(in: try place.requiredEnvironment()).segments.joined.map(
                \.key
            )
        }
    }

    /// Those of the usual organization also by their short names.
    static var environments: CompletionKind {
        Self.asking { client, place in
            let own = place.environment?.organization
            let all = try await client.tenancy(organization: own ?? "").environments.map(\.id)
            return all.map(\.description) + (own == nil ? [] : all.map(\.environment))
        }
    }

    private static func asking(
        _ names:
            @escaping @Sendable (AdministrationClient, ConnectionSettings) async throws -> [String]
    ) -> CompletionKind {
        .custom { words, index, prefix async in
            // The word that is being typed can be the value of an option.
            let others = words.enumerated().filter {
                $0.offset != index && ($0.offset != index - 1 || !$0.element.hasPrefix("-"))
            }
            guard
                let given = try? UnparsedOptions(others.map(\.element)).merged(
                    environment: Files.environment,
                    read: Files.read
                ),
                var settings = try? ConnectionSettings(given)
            else { return [] }
            settings.timeout = .seconds(2)
            guard var configuration = try? settings.administration() else { return [] }
            configuration.localNode = Invocation.current.sandbox?.node
            guard let client = try? AdministrationClient(configuration) else { return [] }
            defer { client.shutdown() }
            return ((try? await names(client, settings)) ?? []).filter { $0.hasPrefix(prefix) }
        }
    }
}
