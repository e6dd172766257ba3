package import Flags

extension FlagStore {
    /// Refuses what the caller may not do at all, or not with what the command names: the words are
    /// the same whether anything of that name exists or not.
    ///
    /// Of what is there already, such as a flag that is no draft, the command itself may ask for
    /// more.
    ///
    /// - Parameter authority: what `authority(of:for:)` gave.
    func authorize(_ command: Command, by authority: Authority) throws(Refusal) {
        // By far the most common: whoever may release may change all of a flag.
        if case .updateFlag(let environment, _, _) = command,
            authority.permits(.release, in: environment)
        {
            return
        }
        let organization = command.organization
        guard
            authority.permits(
                command.leastAction,
                organization: organization,
                environment: self.environment(of: command)
            )
        else { throw authority.refusal(command.leastAction, self.place(of: command)) }
        switch command {
        case .putOrganization(var new):
            let old = self.tenants[organization]?.organization
            // Release 591e845 lets an organization choose its host.
            if !self.rules.reservesHosts {
                new.branding.host = old?.branding.host ?? ""
            }
            try authority.demand(new.accessAction(replacing: old), in: organization)
        case .putMember(let member):
            try authority.demandGrant(of: member.role, in: organization)
            for exception in member.environmentRoles {
                try authority.demandGrant(of: exception.role, in: organization)
            }
        case .createToken(let token):
            try authority.demandGrant(of: token.role, in: organization)
        case .createFlag(let environment, let definition):
            guard !definition.targeting.overrides.isEmpty else { return }
            for action in definition.accessActions() {
                try authority.demand(action, in: environment)
            }
        case .tenancy(let tenancy):
            guard case .changeOverrides = tenancy.kind else { return }
            for single in command.singleChanges { try self.authorize(single, by: authority) }
        default:
            return
        }
    }
}

extension FlagStore {
    /// The environment whose object a command touches: where an alert is only the state knows.
    private func environment(of command: Command) -> String {
        guard case .acknowledgeAlert(let organization, let id) = command else {
            return command.environment
        }
        return self.tenants[organization]?.alerts[id]?.environment.environment ?? ""
    }

    /// By which time a command's token is judged.
    ///
    /// Who corrects the time may have a token that only the wrong one has ended.
    private func time(of command: Command, _ stamp: CommandStamp) -> Timestamp {
        if case .cluster = command { stamp.time } else { self.time }
    }

    /// Where a command belongs.
    private func place(of command: Command) -> EnvironmentID {
        EnvironmentID(
            organization: command.organization,
            environment: self.environment(of: command)
        )
    }

    /// What who asked for a command may do now.
    ///
    /// The node that took the command may not have known yet that the token was revoked, or that
    /// its member has another role now.
    func authority(
        of stamp: CommandStamp,
        for command: Command
    ) throws(Refusal) -> Authority {
        guard let id = stamp.token else { return stamp.authority }
        if SignIn.ownCredentials.contains(id), let authority = self.authority(ofMember: stamp.actor)
        {
            return authority
        }
        guard let token = self.tokens[stamp.authority.organization, id],
            let authority = self.authority(of: token, now: self.time(of: command, stamp))
        else {
            throw Refusal(code: .permissionDenied, message: .tokenNoLongerValid(id))
        }
        return authority
    }
}

extension Authority {
    func demand(_ action: AccessAction, in environment: EnvironmentID) throws(Refusal) {
        guard self.permits(action, in: environment) else { throw self.refusal(action, environment) }
    }

    fileprivate func demand(_ action: AccessAction, in organization: String) throws(Refusal) {
        try self.demand(action, in: EnvironmentID(organization: organization, environment: ""))
    }

    /// Nobody makes anybody more than they are themselves.
    fileprivate func demandGrant(of role: Role, in organization: String) throws(Refusal) {
        guard !self.permits(granting: role, organization: organization) else { return }
        throw Refusal(
            code: .permissionDenied,
            message: .roleMayNotGrant(self.role.rawValue, role.rawValue)
        )
    }

    /// The refusal for lack of a permission.
    package func refusal(_ action: AccessAction, _ place: EnvironmentID) -> Refusal {
        Refusal(
            code: .permissionDenied,
            message: self.denial(of: action, in: place.environment),
            needed: AccessQuestion(action, place)
        )
    }
}
