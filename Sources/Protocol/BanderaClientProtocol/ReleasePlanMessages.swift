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

extension SaveReleasePlanRequest: ResourceWrite {
    package func document(of answer: WriteResponse) -> WriteAnswer {
        WriteAnswer("save", NamedReleasePlan.kind, self.name, isDryRun: self.isDryRun, answer)
    }
}

extension RemoveReleasePlanRequest: ResourceWrite {
    package func document(of answer: WriteResponse) -> WriteAnswer {
        WriteAnswer("remove", NamedReleasePlan.kind, self.name, isDryRun: self.isDryRun, answer)
    }
}
