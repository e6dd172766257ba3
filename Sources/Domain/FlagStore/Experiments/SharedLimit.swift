internal import Flags

/// A limit of the cluster that no group of organizations can use up for the others.
///
/// An organization grows only while it has less than is still free, as in the shared buffers of network switches.
/// A small amount is assured to each, also beyond the cluster's limit.
package struct SharedLimit: Sendable {
    let total: Int
    let perOrganization: Int
    /// `nil` before format level 4, where the first to come can take everything.
    let assured: Int?
    private var used: [String: Int] = [:]
    private var usedByAll = 0

    init(total: Int, perOrganization: Int, assured: Int?) {
        self.total = total
        self.perOrganization = perOrganization
        self.assured = assured
    }

    /// The amount that an organization may add; 0 or less if it may add nothing.
    package func room(for organization: String) -> Int {
        let (own, free) = (self.used[organization] ?? 0, self.total - self.usedByAll)
        let shared = self.assured.map { max($0 - own, (free - own) / 2) } ?? free
        return min(shared, self.perOrganization - own)
    }

    mutating func add(_ amount: Int, to organization: String) {
        self.used[organization, default: 0] += amount
        self.usedByAll += amount
    }
}

extension FlagStore {
    /// The units of the open experiments.
    ///
    /// It takes one step for each experiment.
    package var units: SharedLimit {
        var units = SharedLimit(
            total: self.limits.unitsMax,
            perOrganization: self.limits.unitsPerOrganizationMax,
            assured: self.rules.sharesGuardrails ? self.limits.unitsAssured : nil
        )
        for stored in self.openExperiments {
            units.add(stored.data.unitCount, to: stored.experiment.environment.organization)
        }
        return units
    }

    /// The open experiments.
    var experimentPlaces: SharedLimit {
        var places = SharedLimit(
            total: self.limits.experimentsMax,
            perOrganization: .max,
            assured: self.rules.sharesGuardrails ? self.limits.experimentsAssured : nil
        )
        for organization in self.openExperimentHomes.values { places.add(1, to: organization) }
        return places
    }
}
