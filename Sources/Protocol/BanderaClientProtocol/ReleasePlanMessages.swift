package import Flags

extension NamedReleasePlan {
    /// The kind of its resource, and of its rows in the history.
    package static let kind = "release_plan"
}

extension ReleasePlansRequest {
    /// A token of one environment can start releases, so it can read the plans too.
    package func question(own: Authority) -> AccessQuestion {
        AccessQuestion(.readReleases, organization: self.organization, environment: own.environment)
    }
}

extension SaveReleasePlanRequest {
    package func document(of answer: WriteResponse) -> WriteAnswer {
        WriteAnswer("save", releasePlan: self.name, isDryRun: self.isDryRun, answer)
    }
}

extension RemoveReleasePlanRequest {
    package func document(of answer: WriteResponse) -> WriteAnswer {
        WriteAnswer("remove", releasePlan: self.name, isDryRun: self.isDryRun, answer)
    }
}

extension WriteAnswer {
    fileprivate init(
        _ action: String,
        releasePlan name: String,
        isDryRun: Bool,
        _ response: WriteResponse
    ) {
        self.action = action
        self.kind = NamedReleasePlan.kind
        self.name = name
        self.environment = nil
        self.revision = response.revision
        self.differences = isDryRun ? response.differences : nil
        self.isProposal = false
        self.effects = []
    }
}
