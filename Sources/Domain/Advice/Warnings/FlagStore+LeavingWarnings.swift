internal import BanderaReleases
internal import FlagStore
package import Flags

extension FlagStore {
    /// The most objects of one kind that a warning names.
    private static let holdingsNamedMax = 50

    /// The holdings that a removal, an erasure, a sign-out or a demotion ends, and those that remain.
    ///
    /// - Parameter token: the ID of the caller's token.
    package func leavingWarnings(
        about command: Command,
        by authority: Authority,
        token: String?
    ) -> [Phrase] {
        guard let name = command.leaver ?? self.administrator(demotedBy: command),
            authority.permits(.readAccess, organization: command.organization)
        else { return [] }
        let held = self.holdings(
            of: name,
            in: command.organization,
            sparing: authority.organization.isEmpty ? nil : token
        )
        let ending = held.endingTokens.filter { self.authority(of: $0, now: self.time) != nil }.map(
            \.id
        )
        let known = held.knownTokens.map(\.id)
        let channels = held.channels.map(\.name)
        var lists: [(entry: Phrase, items: [String])]
        if case .putMember = command {
            // A member's own tokens follow their role.
            let others = held.endingTokens.filter { !MemberName.isSame($0.member, name) }
            lists = [(.knownTokens, (others.map(\.id) + known).sorted())]
        } else if case .tenancy(let tenancy) = command {
            lists = [
                (.knownTokens, (ending + known).sorted()),
                (
                    .leftChannels,
                    tenancy.kind == .erasePerson(command.organization, name) ? channels : []
                ),
            ]
        } else {
            lists = [
                (.knownTokens, known),
                (.endingTokens, ending),
                (.spellings, held.members.count > 1 ? held.members.map(\.name) : []),
                (.leftChannels, channels),
                (.heldProposals, self.labels(of: held.proposals, in: command.organization)),
                (.heldSchedules, self.labels(of: held.schedules, in: command.organization)),
                (.heldApprovals, self.labels(of: held.approvals, in: command.organization)),
                (.heldReleases, held.releases),
                (.ownedFlags, held.flags),
                (.tooFewReviewersLeft, self.environments(needing: held.members)),
            ]
        }
        lists.append((.derivedTokens, held.derivedTokens.map(\.id)))
        return lists.filter { !$0.items.isEmpty }.map { entry, items in
            let named = items.prefix(Self.holdingsNamedMax).joined(separator: ", ")
            let rest = items.count - Self.holdingsNamedMax
            return entry(rest > 0 ? "\(named), … (+\(rest))" : named)
        }
    }

    /// The IDs of waiting changes, each with the first object that it changes.
    private func labels(of ids: [Revision], in organization: String) -> [String] {
        let proposals = self.environments(of: organization).flatMap {
            self.proposals(in: $0.id, includeFinished: false) ?? []
        }
        let subjects = Dictionary(proposals.map { ($0.id, $0.subject) }) { first, _ in first }
        return ids.map { id in
            let subject =
                self.changeSet(id, of: organization)?.parts.first?.object.subject ?? subjects[id]
            return subject.map { "\(id) (\($0))" } ?? id.description
        }
    }

    /// The environments in which an author who may release would lack reviewers without some members.
    private func environments(needing leavers: [TeamMember]) -> [String] {
        guard let organization = leavers.first?.organization else { return [] }
        let members = self.members(of: organization)
        return self.environments(of: organization).map(\.id).filter { id in
            let mayRelease = { (member: TeamMember) in member.authority.permits(.release, in: id) }
            let needed = self.approvals(of: id)
            return needed > 0 && leavers.contains(where: mayRelease)
                && members.count(where: mayRelease) - leavers.count(where: mayRelease) <= needed
        }.map(\.environment)
    }

    /// The administrator to whom a command gives a lower role.
    private func administrator(demotedBy command: Command) -> String? {
        guard case .putMember(let member) = command, member.role != .organizationAdmin,
            self.members(named: member.name, of: member.organization).contains(where: {
                $0.role == .organizationAdmin
            })
        else { return nil }
        return member.name
    }
}

extension Command {
    /// The person whom it removes, erases or signs out.
    fileprivate var leaver: String? {
        if case .removeMember(_, let name) = self { return name }
        guard case .tenancy(let tenancy) = self else { return nil }
        return switch tenancy.kind {
        case .erasePerson(_, let name), .signOutMember(_, let name): name
        default: nil
        }
    }
}

/// They omit the name, because the response to an erasure can be stored.
extension Phrase {
    fileprivate static let knownTokens = Phrase(
        en:
            "this person has seen the secrets of tokens that stay valid; replace and revoke them: {0}",
        es:
            "esta persona vio los secretos de tokens que siguen vigentes; reemplázalos y revócalos: {0}"
    )
    fileprivate static let derivedTokens = Phrase(
        en:
            "this person could act as the creators of these tokens; revoke those that the creators do not know: {0}",
        es:
            "esta persona podía actuar como quienes crearon estos tokens; revoca los que ellos no reconozcan: {0}"
    )
    fileprivate static let endingTokens = Phrase(
        en: "the removal revokes these tokens: {0}",
        es: "al quitar al miembro se revocan estos tokens: {0}"
    )
    fileprivate static let spellings = Phrase(
        en: "the removal applies to every spelling of the name: {0}",
        es: "se quitan todas las variantes del nombre: {0}"
    )
    fileprivate static let leftChannels = Phrase(
        en: "these channels lose the address, and are removed if they have no other recipient: {0}",
        es: "estos canales pierden la dirección, y se eliminan si no tienen otro destinatario: {0}"
    )
    fileprivate static let heldProposals = Phrase(
        en: "open proposals of this person: {0}",
        es: "propuestas abiertas de esta persona: {0}"
    )
    fileprivate static let heldSchedules = Phrase(
        en: "scheduled changes of this person: {0}",
        es: "cambios programados de esta persona: {0}"
    )
    fileprivate static let heldApprovals = Phrase(
        en: "waiting changes that this person approved: {0}",
        es: "cambios en espera que aprobó esta persona: {0}"
    )
    fileprivate static let heldReleases = Phrase(
        en: "unfinished releases that this person started or approved: {0}",
        es: "lanzamientos en curso que inició o aprobó esta persona: {0}"
    )
    fileprivate static let tooFewReviewersLeft = Phrase(
        en:
            "too few members remain to approve each other's changes; add a release_manager for: {0}",
        es:
            "quedan muy pocos miembros para aprobarse los cambios; añade a alguien que pueda lanzar en: {0}"
    )
    fileprivate static let ownedFlags = Phrase(
        en: "these flags need a new owner: {0}",
        es: "estos flags necesitan un nuevo responsable: {0}"
    )
}
