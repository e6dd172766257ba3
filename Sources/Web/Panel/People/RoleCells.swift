internal import Flags

/// The roles of some members as one document, so that concurrent edits merge cell by cell.
struct RoleCells: Documented {
    /// Stands for all environments without a role of their own.
    static let general = "*"

    /// By `key`.
    var roles: [String: Role] = [:]

    /// `ana/production`; names of members have no slash.
    static func key(_ member: String, _ place: String) -> String { "\(member)/\(place)" }

    init(_ members: some Sequence<TeamMember>) {
        for member in members {
            self.roles[Self.key(member.name, Self.general)] = member.role
            for exception in member.environmentRoles {
                self.roles[Self.key(member.name, exception.environment)] = exception.role
            }
        }
    }

    init(document: Value) {
        for case (let key, .string(let name)) in document.fields {
            self.roles[key] = Role(rawValue: name)
        }
    }

    var document: Value {
        Value.makeObject(
            self.roles.map { Value.Field(name: $0.key, value: .string($0.value.rawValue)) }
        ) ?? .null
    }

    /// The member with the roles of these cells.
    func applied(to member: TeamMember) -> TeamMember {
        let (prefix, general) = (Self.key(member.name, ""), Self.key(member.name, Self.general))
        var changed = member
        changed.role = self.roles[general] ?? member.role
        changed.environmentRoles = self.roles.filter {
            $0.key.hasPrefix(prefix) && $0.key != general
        }
        .map {
            EnvironmentRole(environment: String($0.key.dropFirst(prefix.count)), role: $0.value)
        }
        .sorted { $0.environment < $1.environment }
        if changed.role == .organizationAdmin { changed.environmentRoles = [] }
        return changed
    }
}
