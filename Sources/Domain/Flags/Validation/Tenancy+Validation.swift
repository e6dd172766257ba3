extension Organization {
    /// Validates the organization's ID, name, branding, quotas and time zone.
    ///
    /// The ID must have 1 to 64 characters from `a-z 0-9 -`.
    public func validate() throws(FlagsError) {
        try TextRules.checkTenant(self.id, .organizationID)
        try TextRules.checkDisplayName(self.name, .organizationName)
        try self.branding.validate()
        try self.quotas.validate()
        guard Self.isTimeZone(self.timeZone) else {
            throw FlagsError(.invalidText, .invalidTimeZone(TextRules.abridged(self.timeZone)))
        }
    }

    /// Whether `name` is spelled like the names of the IANA database; whether it has the name is
    /// not a question for a state machine.
    package static func isTimeZone(_ name: String) -> Bool {
        guard !name.isEmpty else { return true }
        let parts = name.utf8.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
        return name.utf8.count <= FlagsLimits.timeZoneBytesMax
            && parts.allSatisfy { part in
                part.first.map { $0 | 0x20 }.map { 0x61...0x7A ~= $0 } ?? false
                    && part.allSatisfy { TextRules.Alphabet.identifier.has($0) || $0 == 0x2B }
            }
    }
}

extension Plan {
    /// Validates the plan's ID, name and description.
    ///
    /// The ID must have 1 to 128 characters from `a-z A-Z 0-9 . _ -`.
    public func validate() throws(FlagsError) {
        try TextRules.checkTenant(self.organization, .organizationID)
        try TextRules.checkIdentifier(self.id, .planID)
        try TextRules.checkDisplayName(self.name, .planName)
        try Flag.checkDescription(self.description)
    }
}

extension Company {
    /// Validates the company's ID, name, plan, region and attributes.
    ///
    /// The plan and the region must be valid IDs or empty. The attributes must be within the size
    /// limits, sorted by name and unique.
    public func validate() throws(FlagsError) {
        try TextRules.checkTenant(self.organization, .organizationID)
        try TextRules.checkIdentifier(self.id, .companyID)
        try TextRules.checkDisplayName(self.name, .companyName)
        if !self.plan.isEmpty { try TextRules.checkIdentifier(self.plan, .companyPlan) }
        if !self.region.isEmpty {
            try TextRules.checkIdentifier(self.region, .companyRegion)
        }
        if !self.attributes.isEmpty { try self.checkAttributes() }
    }

    private func checkAttributes() throws(FlagsError) {
        try TextRules.checkCount(
            self.attributes.count,
            .attributesOfCompany,
            max: FlagsLimits.companyAttributesMax
        )
        for attribute in self.attributes {
            guard !attribute.name.isEmpty else {
                throw FlagsError(.invalidName, .unnamedAttribute)
            }
            try TextRules.checkText(
                attribute.name,
                .companyAttributeName,
                bytesMax: FlagsLimits.attributeNameBytesMax
            )
        }
        try Value.object(self.attributes).check(
            bytesMax: FlagsLimits.companyAttributesBytesMax
        ) { .companyAttributes }
    }
}
