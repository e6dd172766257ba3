package import BanderaWire
internal import Synchronization

/// Limits the calls that use a resource at the same time, for each organization and in total.
package final class ConcurrencyLimit: Sendable {
    /// One call's share of the limit, which returns when the permit is released.
    package final class Permit: Sendable {
        private let limit: ConcurrencyLimit
        private let organization: String

        fileprivate init(of limit: ConcurrencyLimit, for organization: String) {
            self.limit = limit
            self.organization = organization
        }

        deinit {
            self.limit.counts.withLock { counts in
                let rest = counts.byOrganization[self.organization, default: 1] - 1
                counts.byOrganization[self.organization] = rest == 0 ? nil : rest
                counts.total -= 1
            }
        }
    }

    private struct Counts {
        var total = 0
        var byOrganization: [String: Int] = [:]
    }

    private let counts = Mutex(Counts())
    private let perOrganization: Int
    private let total: Int
    private let refusal: Status

    /// - Parameter refusal: the error of a call beyond the limit.
    package init(
        perOrganization: Int = ServiceLimits.waitingCallsPerOrganizationMax,
        total: Int = ServiceLimits.waitingCallsMax,
        refusal: Status
    ) {
        self.perOrganization = perOrganization
        self.total = total
        self.refusal = refusal
    }

    /// Returns a permit, or throws if the limit is reached.
    package func admit(_ organization: String) throws(Status) -> Permit {
        let hasRoom = self.counts.withLock { counts in
            let own = counts.byOrganization[organization] ?? 0
            guard counts.total < self.total, own < self.perOrganization else { return false }
            counts.total += 1
            counts.byOrganization[organization] = own + 1
            return true
        }
        guard hasRoom else { throw self.refusal }
        return Permit(of: self, for: organization)
    }
}
