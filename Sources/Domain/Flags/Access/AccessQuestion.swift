/// What is asked for, as far as rights are concerned, and where.
package struct AccessQuestion: Hashable, Sendable {
    /// What is to be done.
    package let action: AccessAction
    /// Whose; empty for the platform's own.
    package let organization: String
    /// Where in it; empty for what belongs to no environment.
    package let environment: String

    package init(_ action: AccessAction, organization: String = "", environment: String = "") {
        self.action = action
        self.organization = organization
        self.environment = environment
    }

    package init(_ action: AccessAction, _ environment: EnvironmentID) {
        self.action = action
        self.organization = environment.organization
        self.environment = environment.environment
    }
}
