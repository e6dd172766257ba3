internal import Advice
package import BanderaClientProtocol
package import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
internal import Service

extension PromoteRequest: ChangeSetRequest {
    package var readsRecords: Bool { true }

    package func draft(in present: PlanningContext) throws(Status) -> ChangeDraft {
        let context = try present.anticipating(
            self.terms,
            of: self.organization,
            except: self.from
        )
        var promotion = Promotion(
            context: context,
            recorded: present.shared,
            source: try context.readable(self.from, of: self.organization),
            target: try context.readable(self.to, of: self.organization),
            kept: try self.keptFields(),
            included: try Self.fields(self.include),
            excluded: try Self.fields(self.exclude),
            chosen: Set(self.flags.map { FlagKey($0) }),
            replacesSegments: self.replaceSegments
        )
        guard self.from != self.to else { throw .invalid(.sameEnvironment(promotion.source)) }
        guard !self.flags.isEmpty else { throw .invalid(.nothingToPromote) }
        for key in self.flags { try promotion.addFlag(FlagKey(key)) }
        let time = try ScheduledTime(self.terms.at, of: self.organization, in: present)?.time
        try promotion.checkBlocklists(
            at: time,
            after: ScheduledHistory(
                of: try present.schedules(
                    before: self.terms,
                    of: self.organization,
                    except: self.from
                ),
                about: promotion.guardedSegments,
                in: present
            )
        )
        promotion.summarize(isLater: self.terms.isLater)
        let written = Set(promotion.draft.writes.map(\.part.object).filter { $0.kind == .flag })
        for stored in present.store.schedules(of: self.organization)
        where time == nil && stored.set.source == ChangeSet.promotionSource
            && stored.parts.contains(where: { written.contains($0.object) })
        {
            guard let at = stored.set.at else { continue }
            promotion.draft.warnings.append(
                .promotesEarly(stored.set.id, present.scheduledTime(at, of: self.organization))
            )
        }
        return promotion.draft
    }

    /// The fields that stay as they are in the target.
    private func keptFields() throws(Status) -> FieldSet<Flag.Field> {
        let included = try Self.fields(self.include)
        let excluded = try Self.fields(self.exclude)
        if let both = included.inOrder.first(where: excluded.contains) {
            throw .invalid(.includedAndExcluded(both.rawValue))
        }
        var kept = excluded.union(FieldSet(FlagDefinition.localFields))
        kept.subtract(included)
        return kept
    }

    private static func fields(_ names: [String]) throws(Status) -> FieldSet<Flag.Field> {
        var known = FieldSet(Flag.Field.inOrder)
        known.subtract([
            .key, .archived, .recordedStart, .recordedEnd, .release, .phase, .createdAt, .createdBy,
            .updatedAt, .updatedBy, .revision, .createdRevision,
        ])
        var fields: FieldSet<Flag.Field> = []
        for name in names {
            // The command line's option has the short name.
            let field = name == "rollout" ? .rollout : Flag.Field(rawValue: name)
            guard let field, known.contains(field) else {
                var nearest = NearestName(to: name)
                let all = known.inOrder.map(\.rawValue)
                for other in all + ["rollout"] { nearest.consider(other) }
                let unknown = Phrase.noPromotedField(String(name.prefix(64)))
                throw .invalid(
                    nearest.found.map { .nearestField(unknown, $0) }
                        ?? .fieldsAre(unknown, all.joined(separator: ", "))
                )
            }
            fields.insert(field)
        }
        return fields
    }
}
