package import Flags

/// What a file is about, for people.
extension DesiredState {
    /// The environments in the file, or its organizations if it has no flags and segments, such as
    /// `acme/production`.
    package var subject: String {
        let places = self.places.map(\.description)
        let names = places.isEmpty ? self.owners : places
        return names.isEmpty ? "the cluster" : names.joined(separator: ", ")
    }

    /// Refuses a file that names another environment than `requested`, the one of --environment.
    ///
    /// The top of the file says what it is about. Without it, the objects do.
    package func check(_ requested: EnvironmentID, path: String) throws(FileFailure) {
        let named: [String]
        if let declaredEnvironment {
            named = [declaredEnvironment].filter { $0 != requested }.map(\.description)
        } else {
            let owners =
                self.plans.map(\.organization) + self.companies.map(\.organization)
                + (self.declaredOrganization.map { [$0] } ?? [])
            named =
                self.places.filter { $0 != requested }.map(\.description)
                + Set(owners).filter { $0 != requested.organization }.sorted()
        }
        guard !named.isEmpty else { return }
        let others = named.joined(separator: ", ")
        let source = self.declaredEnvironment ?? self.places.first { $0 != requested }
        let advice =
            source?.organization == requested.organization
            ? FileTexts.promotion(from: source, to: requested)
            : "to use it for \(requested), change 'environment' in the file"
        throw .invalid(
            "\(path) is about \(others), but --environment is \(requested)",
            next: "to use the file as it is, leave out --environment; \(advice)"
        )
    }
}
