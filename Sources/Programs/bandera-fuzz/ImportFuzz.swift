internal import BanderaClientProtocol
internal import Declarative
internal import Flags
internal import Importing

/// Files of other systems: whatever a reader accepts, `apply` must accept too.
enum ImportFuzz {
    static func run(_ input: [UInt8]) {
        let target = EnvironmentID(organization: "acme", environment: "production")
        let file = FileText(name: "input", content: input)
        for system in ImportSystem.allCases {
            var options = ImportOptions(system, to: target)
            options.flagdHash = 1 + input.count % 3
            guard let found = try? Import([file], options, isOnNode: true) else { continue }
            _ = try? Verification(of: found, with: file, now: Timestamp(milliseconds: 0))
            let request = found.request(overwrites: false, isPartial: true, terms: ChangeTerms())
            do throws(FileFailure) {
                let files = try DesiredFiles(
                    try DeclarativeFile.parse(request.files, within: .local),
                    for: request
                )
                _ = try FilePlan(files, from: CurrentState(), for: request).keeping([:])
            } catch {
                preconditionFailure("apply refuses an import from \(system.name): \(error.what)")
            }
        }
    }
}
