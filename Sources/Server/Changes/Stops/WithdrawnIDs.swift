internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
internal import Ledger
internal import Merging
internal import Service

/// Finds the users that a source has given a flag or a segment, that a person has taken out, and that its next files would bring back.
///
/// A merge keeps such an ID out of its own list. It cannot follow one that moves to a segment, or edit a part of a rule.
struct WithdrawnIDs: Sendable {
    private struct Edit: Sendable {
        let place: EnvironmentID
        let start: Flag
        let result: Flag
        let sent: SentElements
    }

    /// A value of a field.
    private struct Entry: Hashable {
        let field: String
        let id: String
    }

    private var edits: [Edit] = []
    /// Those of segments that get new rules.
    private var lists: [WithdrawnMembers] = []
    /// The segments and parts that the files change, by their environments.
    private var segments: [String: [SegmentDefinition]] = [:]

    init() {}

    /// - Parameter changes: those of stored objects that the files make.
    init(by changes: [ObjectChange], from source: String, of owner: String, in store: FlagStore) {
        lazy var records = SourceRecords(of: owner, in: store)
        let names = FlagMerge.recipientFields.inOrder.filter { $0 != .rollout }.map(\.rawValue)
        for change in changes where change.object.kind == .flag && change.before != .null {
            let place = EnvironmentID(organization: owner, environment: change.object.environment)
            guard names.contains(where: { change.before[$0] != change.after[$0] }),
                let flag = store.flag(place, FlagKey(change.subject))?.flag,
                let start = (try? FlagDefinition(document: change.before)).map(flag.with),
                let result = (try? FlagDefinition(document: change.after)).map(flag.with),
                result.rollout < .all || !result.rolloutAudience.isEverybody,
                let sent = records.elements(of: change.object)?.settled, sent.source == source,
                sent.hasRecipients(lackingIn: change.before)
            else { continue }
            self.edits.append(Edit(place: place, start: start, result: result, sent: sent))
        }
        let rules = Flag.Field.rules.rawValue
        for change in changes where change.object.kind == .segment {
            let hasRules = change.before != .null && change.before[rules] != change.after[rules]
            guard hasRules || !self.edits.isEmpty,
                let segment = try? SegmentDefinition(document: change.after)
            else { continue }
            self.segments[change.object.environment, default: []].append(segment)
            let place = EnvironmentID(organization: owner, environment: change.object.environment)
            // More members of a blocklist give a flag to nobody.
            guard hasRules, let start = try? SegmentDefinition(document: change.before),
                let sent = records.elements(of: change.object)?.settled, sent.source == source,
                sent.hasRecipients(lackingIn: change.before),
                !store.isBlocklist(segment.key, in: place)
            else { continue }
            self.lists.append(
                WithdrawnMembers(
                    place: place,
                    start: start.joined(with: []),
                    result: segment.joined(with: []),
                    sent: sent
                )
            )
        }
    }

    /// Whether the history cannot have any.
    var isEmpty: Bool { self.edits.isEmpty && self.lists.isEmpty }

    /// Refuses the files if they bring one back.
    func check(_ ledger: Ledger, in store: FlagStore) throws(Status) {
        for (place, edits) in Dictionary(grouping: self.edits, by: \.place).sorted(by: {
            $0.key < $1.key
        }) {
            let segments = store.segments(of: place).with(
                self.segments[place.environment] ?? []
            )
            for edit in edits {
                guard let flag = store.flag(place, edit.start.key)?.flag else { continue }
                try Self.refuse(try Self.search(edit, since: flag, among: segments, ledger))
            }
        }
        for edit in self.lists { try Self.refuse(try edit.failure(ledger, in: store)) }
    }

    private static func refuse(_ failure: FileFailure?) throws(Status) {
        try Status.declaring { () throws(FileFailure) in if let failure { throw failure } }
    }

    /// The refusal for the first that returns to one flag.
    private static func search(
        _ edit: Edit,
        since flag: Flag,
        among segments: SegmentIndex,
        _ ledger: Ledger
    ) throws(Status) -> FileFailure? {
        let reaches = [
            SegmentReach(of: edit.start, in: segments.base),
            SegmentReach(of: edit.result, in: segments),
        ]
        let shares = FlagShares(edit.result)
        var values: [String: [Set<Value>]] = [:]
        func returns(_ entry: Entry) -> Bool {
            let own = values[entry.field] ?? reaches.map { $0.values(of: entry.field) }
            values[entry.field] = own
            let id = Value.string(entry.id)
            return zip(own, reaches).map { $0.contains(id) || $1.lists(id, of: entry.field) } == [
                false, true,
            ]
                && !shares.excepts([Clause](listing: entry.id, of: entry.field))
        }
        var isByHand: [Entry: Bool] = [:]
        var found: Set<Value> = []
        var rules = RuleEdit(from: edit.start, to: edit.result)
        var rule: String?
        // `nil` stands for a schedule that runs before the files.
        func take(_ version: Flag, endedBy row: ObjectRow?) {
            var rest = version
            for old in version.givingRules where edit.sent.contains(.rule(old)) {
                switch rules.take(old.clauses, named: old.id, endedBy: row) {
                case .returns: rule = rule ?? old.id
                case .corrected: rest.targeting.rules.removeAll { $0 == old }
                case nil: break
                }
            }
            for (entry, isSent) in Self.entries(of: rest, in: edit, where: returns) {
                if isByHand[entry] == nil { isByHand[entry] = row?.source != FilePlan.source }
                if isSent, isByHand[entry] == true { found.insert(.string(entry.id)) }
            }
        }
        take(flag, endedBy: nil)
        try ledger.visitVersions(of: flag, in: edit.place) { row, earlier, _ in
            guard row.before != .null else { return false }
            guard row.changes(FlagMerge.recipientFields), let version = try? Flag(members: earlier)
            else { return true }
            take(version, endedBy: row)
            return found.isEmpty && rule == nil
        }
        let place = "flag \(flag.key) in \(edit.place)"
        if let ids = found.names { return Self.failure(giving: place, to: ids) }
        return rule.map { RuleEdit.failure(ofRule: "rule \($0) of \(place)") }
    }

    /// The refusal of files that give a flag or a segment to some IDs again.
    static func failure(giving object: String, to ids: String) -> FileFailure {
        .conflict(
            "nothing was changed: with these files, \(object) would be on again for \(ids), which somebody has taken out of it",
            next: "to keep that, take it out of the files too; to end it, add it by hand first"
        )
    }

    /// Some of the values to which a version gives the flag, each with whether the source has sent it in that place.
    private static func entries(
        of version: Flag,
        in edit: Edit,
        where isWanted: (Entry) -> Bool
    ) -> [(Entry, isSent: Bool)] {
        var entries: [(Entry, isSent: Bool)] = []
        for row in FlagRanking(version).rows where row.share > .none {
            for element in row.elements {
                let named =
                    row.list.map { [Entry(field: $0.field, id: element.name)] }
                    ?? row.listed.flatMap { field, ids in ids.map { Entry(field: field, id: $0) } }
                guard case let wanted = named.filter(isWanted), !wanted.isEmpty else { continue }
                let isSent = edit.sent.contains(element)
                entries += wanted.map { ($0, isSent) }
            }
        }
        // An empty list of an audience has lost nobody.
        for (field, list) in Audience.fields
        where !edit.start.rolloutAudience[keyPath: list].isEmpty {
            for id in version.rolloutAudience[keyPath: list]
            where isWanted(Entry(field: field, id: id)) {
                let isSent = ObjectFields.audienceNames.contains {
                    edit.sent.contains(.string(id), in: $0)
                }
                entries.append((Entry(field: field, id: id), isSent))
            }
        }
        return entries
    }
}
