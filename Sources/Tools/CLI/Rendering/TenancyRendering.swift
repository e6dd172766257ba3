internal import BanderaClientProtocol
internal import Flags
internal import Operations

/// Prints organizations and the objects that belong to them.
enum TenancyRendering {
    /// Organizations, a row each.
    static func document(_ organizations: [Organization]) -> Document {
        let table = Table(
            [
                .words("ORGANIZATION"), .words("NAME"),
                .words("LOCALE"), .words("HOST"),
                .words("QUOTAS"),
            ],
            rows: organizations.map { organization in
                [
                    organization.id, organization.name, organization.branding.locale,
                    organization.branding.host, self.text(organization.quotas),
                ]
            }
        )
        return Document(table: table, json: NamedList("organizations", organizations))
    }

    /// The budgets of an organization, a row each.
    static func document(_ response: BudgetResponse) -> Document {
        let rows = [("memory", response.memory), ("disk", response.disk)].map {
            [$0, $1.used.description, $1.budget.description]
        }
        let table = Table(["RESOURCE", "USED", "BUDGET"].map(Table.Column.words), rows: rows)
        return Document(table: table, json: response)
    }

    /// Environments, a row each.
    static func document(_ environments: [Environment]) -> Document {
        let table = Table(
            [.words("ENVIRONMENT"), .words("NAME"), .numbers("APPROVALS"), .words("NEW FLAGS")],
            rows: environments.map { environment in
                [
                    environment.id.description, environment.name, "\(environment.approvals ?? 0)",
                    environment.hidesNewFlags == true ? "server only" : "client-side",
                ]
            }
        )
        return Document(table: table, json: NamedList("environments", environments))
    }

    /// Plans, a row each.
    static func document(_ plans: [Plan]) -> Document {
        let table = Table(
            [
                .words("ORGANIZATION"), .words("PLAN"),
                .words("NAME"), .words("DESCRIPTION"),
            ],
            rows: plans.map { [$0.organization, $0.id, $0.name, $0.description] }
        )
        return Document(table: table, json: NamedList("plans", plans))
    }

    /// A plan and what it grants, a row for each flag.
    static func document(_ answer: PlanAnswer) -> Document {
        let plan = answer.plan
        let table = Table(
            [
                .words("ENVIRONMENT"), .words("FLAG"),
                .words("VARIATION"), .words("LOCKED"),
            ],
            rows: answer.grants.map { grant in
                [
                    grant.environment.description, grant.flag.rawValue, grant.override.variation,
                    FlagRendering.yesNo(grant.override.isLocked),
                ]
            }
        )
        let description = plan.description.isEmpty ? "" : ": \(plan.description)"
        return Document(
            text: "plan \(plan.id) (\(plan.name))\(description)\n\(table.text)",
            json: answer
        )
    }

    /// Companies, a row each.
    static func document(_ companies: [Company]) -> Document {
        let table = Table(
            [
                .words("ORGANIZATION"), .words("COMPANY"),
                .words("NAME"), .words("PLAN"), .words("REGION"),
                .words("ATTRIBUTES"),
            ],
            rows: companies.map { company in
                [
                    company.organization, company.id, company.name, company.plan, company.region,
                    company.attributes.map { "\($0.name)=\(FlagRendering.json($0.value))" }
                        .joined(separator: ", "),
                ]
            }
        )
        return Document(table: table, json: NamedList("companies", companies))
    }

    /// Members, a row each.
    static func document(_ members: [TeamMember]) -> Document {
        let table = Table(
            [
                .words("ORGANIZATION"), .words("MEMBER"),
                .words("ROLE"),
            ],
            rows: members.map { member in
                let exceptions = member.environmentRoles.map {
                    ", \($0.environment): \($0.role.rawValue)"
                }
                return [
                    member.organization,
                    member.name + (member.displayName.map { " (\($0))" } ?? ""),
                    member.role.rawValue + exceptions.joined(),
                ]
            }
        )
        return Document(table: table, json: NamedList("members", members))
    }

    /// Tokens, a row each, without their secrets.
    static func document(
        _ tokens: [AccessToken],
        of tenancy: TenancyResponse,
        now: Timestamp = SystemClock.now
    ) -> Document {
        let lastUse = tenancy.lastUses
        let table = Table(
            [
                .words("TOKEN"), .words("ROLE"),
                .words("ENVIRONMENT"), .words("MEMBER"),
                .words("CREATED"), .words("EXPIRES"),
                .words("REVOKED"), .words("LAST USED"),
            ],
            rows: tokens.map { token in
                [
                    token.id, Self.text(token.role, token.scopes), token.environment, token.member,
                    "\(token.createdAt.rfc3339) \(token.createdBy)",
                    token.expiresAt.map { RemainingTime.marked($0, now: now) } ?? "",
                    token.revokedAt?.rfc3339 ?? "", lastUse(token)?.rfc3339 ?? "",
                ]
            }
        )
        return Document(table: table, json: NamedList("tokens", tokens.map(tenancy.tokenDocuments)))
    }

    /// Who the caller is: name and value in rows.
    static func document(
        _ caller: WhoAmIResponse,
        now: Timestamp = SystemClock.now
    ) -> Document {
        let authority = caller.authority
        let expiry = caller.expiresAt.map { [["EXPIRES", RemainingTime.marked($0, now: now)]] }
        let table = Table(
            [.words("FIELD"), .words("VALUE")],
            rows: [
                ["ACTOR", caller.actor], ["ROLE", Self.text(authority.role, authority.scopes)],
                [
                    "ORGANIZATION",
                    authority.organization.isEmpty ? "all" : authority.organization,
                ],
                [
                    "ENVIRONMENT",
                    authority.environment.isEmpty ? "all" : authority.environment,
                ],
            ]
                + authority.environmentRoles.map {
                    ["ROLE IN \($0.environment)", $0.role.rawValue]
                } + (expiry ?? [])
        )
        return Document(table: table, json: caller)
    }

    private static func text(_ role: Role, _ scopes: [String]) -> String {
        role.rawValue + (scopes.isEmpty ? "" : " (only \(scopes.joined(separator: ", ")))")
    }

    private static func text(_ quotas: Quotas) -> String {
        let parts = [
            ("flags", quotas.flags), ("companies", quotas.companies),
            ("watches", quotas.watches), ("writes/s", quotas.writesPerSecond),
        ]
        let counts = parts.filter { $0.1 > 0 }.map { "\($0.1) \($0.0)" }
        let sizes = [("memory", quotas.memory), ("disk", quotas.disk)].filter { !$0.1.isEmpty }
        return (counts + sizes.map { "\($0.1) \($0.0)" }).joined(separator: ", ")
    }
}

extension RemainingTime {
    /// The moment, and how long that is from now if it is so soon that somebody should act.
    static func marked(_ end: Timestamp, now: Timestamp) -> String {
        let isSoon = end.milliseconds(since: now) <= ProgramLimits.expiryNotice
        return isSoon ? "\(end.rfc3339) (\(self.text(until: end, now: now)))" : end.rfc3339
    }
}
