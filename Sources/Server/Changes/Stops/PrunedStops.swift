internal import Declarative
internal import FlagStore
internal import Flags

/// The entries of pruned segments by which people keep a flag from somebody, and that the files have in no other segment.
///
/// They refuse the files: as drift, the segment would stay, but the rule that names it would not.
struct PrunedStops: Sendable {
    /// By the whole segment, and by the name of their list.
    private var entries: [ChangedObject: [String: [Value]]] = [:]

    init() {}

    /// - Parameters:
    ///   - written: the objects that the files change, as they have them.
    ///   - drift: the differences that are not written.
    init(
        _ searches: [ChangedObject: SegmentStopSearch],
        lackingIn written: [ChangedObject: ObjectFields],
        except drift: DriftCauses
    ) {
        var stated: [[String]: Set<Value>] = [:]
        for (object, search) in searches where search.isPruned {
            let whole = ChangedObject(.segment, search.wholeKey, in: object.environment)
            guard drift[whole]?[ObjectFields.existence] == nil else { continue }
            for (name, found) in search.found {
                let known =
                    stated[[object.environment, name]]
                    ?? Set(
                        written.filter {
                            $0.key.kind == .segment && $0.key.environment == object.environment
                        }
                        .flatMap { $1.lists[name] ?? [] }
                    )
                stated[[object.environment, name]] = known
                self.entries[whole, default: [:]][name, default: []] += found.entries.filter {
                    !known.contains($0)
                }
            }
        }
    }

    /// The refusal for the first segment with entries that a source has not sent; `nil` if there is none.
    func failure(for source: SourceMerge?) -> FileFailure? {
        // A source prunes only its own objects.
        for (segment, lists) in self.entries.sorted(by: {
            ($0.key.environment, $0.key.subject) < ($1.key.environment, $1.key.subject)
        }) where source?.known.contains(segment) != false {
            let unseen = lists.flatMap { source?.unsent($1, in: $0, of: segment) ?? $1 }
            guard let first = unseen.map(\.json).min() else { continue }
            let more = unseen.count > 1 ? " and \(unseen.count - 1) more" : ""
            return .conflict(
                "nothing was changed: the files remove segment \(segment.subject) in \(segment.environment), "
                    + "by which somebody has turned a flag off for \(first)\(more)",
                next:
                    "copy that into the segment that replaces it, take it out of \(segment.subject), or use overwrite"
            )
        }
        return nil
    }
}
