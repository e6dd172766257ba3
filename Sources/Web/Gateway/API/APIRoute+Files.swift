internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Service

/// Operations on YAML and JSON files.
extension APIRoute {
    static let ofFiles: [APIRoute] = [.applyFile, .exportFile]

    /// The router adds the body, which is the file.
    private static let applyFile = APIRoute(
        .post,
        [.word("environments"), .pair("environment"), .word("apply")],
        body: .none,
        names: [
            "environment", "prune", "compare", "from", "source", "flagd_hash", "inclusive_coverage",
            "partial", "overwrite", "source_name",
        ] + Self.terms
    ) { reader throws(FlagsError) in
        let environment = try reader.environment("environment")
        var request = ApplyRequest(
            organization: environment.organization,
            files: [],
            environment: environment.description,
            checksEnvironment: true,
            prune: try reader.bool("prune", default: false),
            comparesOnly: try reader.bool("compare", default: false),
            terms: try ChangeTerms(reading: reader),
            overwrites: try reader.bool("overwrite", default: false),
            system: try reader.text("from", default: ""),
            source: try reader.text("source", default: ""),
            flagdHash: UInt32(try reader.text("flagd_hash", default: "")) ?? 0,
            partial: try reader.bool("partial", default: false),
            inclusiveCoverage: try reader.bool("inclusive_coverage", default: false),
            sourceName: try reader.text("source_name", default: "")
        )
        if request.comparesOnly { request.terms.isDryRun = true }
        return .read(request, MethodCall.apply)
    }

    private static let exportFile = APIRoute(
        .get,
        [.word("environments"), .pair("environment"), .word("export")],
        body: .none,
        names: ["environment", "format", "all", "flags", "compiled", "at_least"]
    ) { reader throws(FlagsError) in
        let format = try reader.text("format", default: "json")
        guard format == "json" || format == "yaml" else {
            throw FlagsError(.invalidText, "format must be json or yaml", member: "format")
        }
        let request = ExportRequest(
            environment: try reader.environment("environment"),
            all: try reader.bool("all", default: false),
            flags: try reader.text("flags", default: "").split(separator: ",").map { String($0) },
            compiled: try reader.bool("compiled", default: false),
            yaml: format == "yaml",
            atLeast: try reader.revision("at_least")
        )
        return APICall(
            kind: .read(.exportFile(request)),
            packer: FilePacker(type: "application/\(format)")
        )
    }
}

/// Writes an exported file as the body.
private struct FilePacker: AnswerPacker {
    let type: String

    func pack(_ message: some WireMessage) -> PackedAnswer {
        guard let answer = message as? ExportResponse else {
            preconditionFailure("an export was answered with \(Swift.type(of: message))")
        }
        var packed = PackedAnswer(body: answer.content)
        (packed.type, packed.tag) = (self.type, EntityTag.text(of: answer.content))
        return packed
    }
}
