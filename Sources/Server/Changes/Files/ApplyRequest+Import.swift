internal import BanderaClientProtocol
internal import BanderaWire
internal import Declarative
internal import Flags
internal import Importing

extension ApplyRequest {
    /// The request with the files of another system in Bandera's format, and the report about them.
    func translated() throws(Status) -> (request: ApplyRequest, report: [String]) {
        guard !self.system.isEmpty else { return (self, []) }
        return try Status.declaring { () throws(FileFailure) in
            let found = try self.imported()
            guard self.partial || found.losses.isEmpty else {
                throw .invalid(
                    found.losses.map(\.sentence.english).joined(separator: "\n"),
                    next: "set partial to import the other flags"
                )
            }
            var request = found.request(
                overwrites: self.overwrites,
                isPartial: self.partial,
                terms: self.terms
            )
            request.comparesOnly = self.comparesOnly
            request.prune = self.prune
            let inexact = found.entries.filter { $0.fidelity != .exact }.map(\.sentence)
            return (
                request,
                (found.warnings + found.mapping + found.assumptions + inexact).map(\.english)
            )
        }
    }

    private func imported() throws(FileFailure) -> Import {
        guard let system = ImportSystem(rawValue: self.system) else {
            throw .invalid(ImportSystem.unknown(self.system).english)
        }
        guard let target = try? EnvironmentID(parsing: self.environment),
            ["", target.organization].contains(self.organization)
        else { throw .invalid("an import needs an environment of the organization") }
        var options = ImportOptions(system, to: target)
        options.source = self.source
        options.flagdHash = Int(self.flagdHash)
        options.inclusiveCoverage = self.inclusiveCoverage
        do throws(ImportFailure) {
            return try Import(self.files, options, isOnNode: true)
        } catch {
            throw .invalid(error.message.english)
        }
    }
}
