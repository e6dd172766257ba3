package import BanderaClientProtocol
package import Changes
package import Flags
internal import Service

/// A plan, with the states before and after it as one caller may read them.
package struct PlanView: Sendable {
    package let plan: ChangePlan
    package let before: CallerView
    package let after: CallerView

    package var needsApproval: Bool { self.plan.environmentToAsk != nil }

    /// The difference of each changed object.
    ///
    /// The subjects of other environments begin with the environment's name.
    package func previews(seenFrom environment: EnvironmentID) -> [WritePreview] {
        self.plan.objects.items.compactMap { item in
            guard let first = WritePreview(item.first), var preview = WritePreview(item.last) else {
                return nil
            }
            preview.before = first.before
            if ["flag", "segment"].contains(item.kind), item.environment != environment.description
            {
                let name = item.environment.split(separator: "/").last ?? ""
                preview.subject = "\(name): \(preview.subject)"
            }
            return preview
        }
    }
}
