import Foundation
import RepositoryTestKit
import Testing

struct ErrorReferenceTests {
    private static let path = "Sources/Documentation/Reference/Errors.md"
    private static let introduction = """
        # Error codes

        Every error has a code for programs, which does not change between releases. It is the `code` of the
        [JSON API](../Clients/HTTP.md) and of the [command line](CommandLine.md), and in upper case the `reason` of
        [gRPC](../Clients/GRPC.md). OFREP has the codes of OpenFeature.

        An error without a code below has the name of its gRPC status, such as `invalid_argument`, `unauthenticated`,
        `failed_precondition` or `unavailable`. Later releases can add codes.

        """

    @Test("The page of errors lists the declared codes")
    func pageIsCurrent() throws {
        let source = try Repository.text("Sources/Protocol/BanderaWire/ErrorReason.swift")
        var page = Self.introduction
        for section in source.split(separator: "// MARK: ").dropFirst() {
            page += "\n## \(section.prefix { $0 != "\n" })\n\n| code | meaning |\n|---|---|\n"
            let codes = section.matches(of: /\/\/\/ (.*)\n.*Self\(\s*rawValue: "(\w+)"/)
            #expect(codes.count == section.ranges(of: "static let").count, "a code has no comment")
            for code in codes { page += "| `\(code.2.lowercased())` | \(code.1) |\n" }
        }
        if ProcessInfo.processInfo.environment["BANDERA_UPDATE_MANUAL"] != nil {
            try Data(page.utf8).write(to: URL(filePath: "\(Repository.root)/\(Self.path)"))
        }
        let isCurrent = try Repository.text(Self.path) == page
        #expect(isCurrent, "run ./cluster/test --update-manual")
    }

    @Test("Only the command line has codes of its own")
    func codesAreDeclaredOnce() throws {
        let files = try Repository.files(in: "Sources", suffix: ".swift").filter {
            try Repository.text($0).contains("ErrorReason(rawValue: \"")
        }
        #expect(files == ["Sources/Tools/CLI/FailureCode.swift"])
    }
}
