extension TeamMember {
    /// Validates the member's name and roles.
    ///
    /// The name must have 1 to 128 characters from `a-z A-Z 0-9 . _ - @`; an address can also have `+` and `'`
    /// before its `@`. Each role must be a role for people, other than `super_admin`.
    public func validate() throws(FlagsError) { try self.validate(allowsSigns: true) }

    /// The same; released format levels allow no `+` and `'`.
    package func validate(allowsSigns: Bool) throws(FlagsError) {
        try TextRules.checkTenant(self.organization, .organizationID)
        try Self.check(name: self.name, allowsSigns: allowsSigns)
        try TextRules.checkDisplayName(self.displayName ?? "", .memberFullName)
        try Self.check(role: self.role)
        var last = ""
        for exception in self.environmentRoles {
            try TextRules.checkTenant(exception.environment, .environmentID)
            try Self.check(role: exception.role)
            guard self.role != .organizationAdmin || exception.role == self.role else {
                throw FlagsError(.invalidToken, .lesserAdminRole(exception.environment))
            }
            guard last < exception.environment else {
                throw FlagsError(
                    .invalidToken,
                    "the environments in which a member has another role must be sorted, each once"
                )
            }
            last = exception.environment
        }
    }

    private static func check(role: Role) throws(FlagsError) {
        guard role.isHuman, role != .superAdmin else {
            let roles = Role.allCases.filter { $0.isHuman && $0 != .superAdmin }
            throw FlagsError(
                .invalidToken,
                .notAMemberRole(role.rawValue, roles.map(\.rawValue).joined(separator: ", "))
            )
        }
    }

    static func check(name: String, allowsSigns: Bool) throws(FlagsError) {
        if allowsSigns, MemberName.isAddress(name) { return }
        try TextRules.checkName(
            name,
            .memberName,
            .member,
            bytesMax: FlagsLimits.identifierBytesMax
        )
    }
}

extension AccessToken {
    /// Validates the token's ID, hash, scopes and expiry, and that its organization and environment
    /// suit its role.
    ///
    /// The expiry must be later than the creation time.
    public func validate() throws(FlagsError) { try self.validate(allowsSigns: true) }

    /// The same; released format levels allow no `+` and `'` in the member's name.
    package func validate(allowsSigns: Bool) throws(FlagsError) {
        try TextRules.checkIdentifier(self.id, .tokenID)
        guard self.organization.isEmpty == (self.role == .superAdmin) else {
            throw FlagsError(
                .invalidToken,
                self.role == .superAdmin
                    ? .superAdminTokenWithOrganization
                    : .tokenWithoutOrganization(self.role.rawValue)
            )
        }
        if !self.organization.isEmpty {
            try TextRules.checkTenant(self.organization, .organizationID)
        }
        if !self.environment.isEmpty {
            guard !self.organization.isEmpty else {
                throw FlagsError(.invalidToken, .superAdminTokenWithEnvironment)
            }
            try TextRules.checkTenant(self.environment, .environmentID)
        }
        guard self.role.isHuman || !self.environment.isEmpty else {
            throw FlagsError(.invalidToken, .tokenWithoutEnvironment(self.role.rawValue))
        }
        try self.checkScopes()
        if !self.member.isEmpty {
            try TeamMember.check(name: self.member, allowsSigns: allowsSigns)
        }
        guard self.sha256.utf8.count == 64, self.sha256.utf8.allSatisfy(Self.isHexadecimal) else {
            throw FlagsError(
                .invalidToken,
                "a token's hash must be SHA-256 in 64 lower-case hexadecimal digits"
            )
        }
        let keys = [0, 64]
        guard keys.contains(self.contextKey.utf8.count),
            self.contextKey.utf8.allSatisfy(Self.isHexadecimal)
        else {
            throw FlagsError(.invalidToken, .invalidContextKey)
        }
        try Flag.checkWindow(start: nil, end: self.expiresAt)
        if let expiresAt = self.expiresAt, expiresAt <= self.createdAt {
            throw FlagsError(
                .invalidToken,
                .expiryBeforeCreation(expiresAt.rfc3339, self.createdAt.rfc3339)
            )
        }
    }

    private static func isHexadecimal(_ byte: UInt8) -> Bool {
        (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
            || (UInt8(ascii: "a")...UInt8(ascii: "f")).contains(byte)
    }
}
