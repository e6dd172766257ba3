extension Environment {
    /// Validates the environment's ID, name, number of required approvals and web origins.
    public func validate() throws(FlagsError) { try self.validate(at: FormatLevel.newest) }

    /// Validates the environment by the rules of a format level.
    package func validate(at format: UInt32) throws(FlagsError) {
        try self.id.validate()
        try TextRules.checkDisplayName(self.name, .environmentName)
        guard self.approvals ?? 0 <= FlagsLimits.approvalsPerStepMax else {
            throw FlagsError(.limitExceeded, .tooManyApprovals(FlagsLimits.approvalsPerStepMax))
        }
        let origins = self.origins
        guard origins.count <= FlagsLimits.webOriginsMax else {
            throw FlagsError(.limitExceeded, .tooManyOrigins(FlagsLimits.webOriginsMax))
        }
        if let wrong = origins.first(where: { !WebOrigin.isValid($0, at: format) }) {
            throw FlagsError(
                .invalidText,
                .invalidOrigin(TextRules.abridged(wrong)),
                member: "web_origins"
            )
        }
    }

    /// The origins whose pages may call the HTTP interfaces.
    package var origins: [String] {
        (self.webOrigins ?? "").split(separator: " ").map(String.init)
    }

    /// The environment that results from putting this one in place of `before`.
    ///
    /// Absent settings keep their values, because clients of earlier releases do not know them.
    package func merged(into before: Environment?) -> Environment {
        var after = self
        after.approvals = (self.approvals ?? before?.approvals).flatMap { $0 == 0 ? nil : $0 }
        after.webOrigins = (self.webOrigins ?? before?.webOrigins).flatMap { $0.isEmpty ? nil : $0 }
        after.hidesNewFlags = (self.hidesNewFlags ?? before?.hidesNewFlags) == true ? true : nil
        after.revision = before?.revision ?? .zero
        return after
    }
}
