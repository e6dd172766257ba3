internal import FlagStore
package import Flags
internal import Service

/// A made-up user on whom flags are evaluated to estimate their reach.
///
/// Callers without `readTenancy` get estimates from real companies too, but cannot read these.
struct SampleUser: Sendable {
    /// The position of the user's company in the sample; `nil` for a user without one.
    let company: Int?
    private var hidden: EvaluationContext
    private let isReadable: Bool

    /// Creates a user without a company.
    init(plan: String, region: String) {
        self.company = nil
        self.hidden = EvaluationContext(targetingKey: "", plan: plan, region: region)
        self.isReadable = true
    }

    fileprivate init(of company: Company, position: Int, isReadable: Bool) {
        self.company = position
        self.hidden = company.assumedContext
        self.isReadable = isReadable
    }

    /// `nil` if the caller may not read the user's company.
    var context: EvaluationContext? { self.isReadable ? self.hidden : nil }

    /// Another user of the same company.
    func colleague(_ targetingKey: String, role: String) -> SampleUser {
        var user = self
        user.hidden.targetingKey = targetingKey
        user.hidden.role = role
        return user
    }

    /// Whether the user has an attribute, or the one at the root of a path.
    func has(_ attribute: String) -> Bool {
        let root =
            attribute.hasPrefix("/") ? attribute.dropFirst().prefix { $0 != "/" } : attribute[...]
        return self.hidden[String(root)] != nil
    }

    func evaluate(_ flag: CompiledFlag, now: Timestamp, in view: EnvironmentView) -> Evaluation {
        flag.evaluate(self.hidden, now: now, in: view)
    }
}

extension Company {
    /// The context that estimates and explanations assume for the company's users.
    package var assumedContext: EvaluationContext {
        EvaluationContext(
            targetingKey: "",
            company: self.id,
            plan: self.plan,
            region: self.region,
            attributes: self.attributes
        )
    }
}

extension CallerView {
    /// One user of each of the first companies of an environment's organization.
    func sampleUsers(in environment: EnvironmentID, limit: Int) -> [SampleUser] {
        let organization = environment.organization
        let isReadable = self.caller.authority.permits(.readTenancy, organization: organization)
        var users: [SampleUser] = []
        // They come in the order of a hash table, which is as good as random.
        self.store(.readUsage, in: environment)?.visitCompanies(of: organization) { company in
            guard users.count < limit else { return }
            users.append(SampleUser(of: company, position: users.count, isReadable: isReadable))
        }
        return users
    }
}
