internal import FlagStore
internal import Flags
internal import Markup
internal import Views

/// The rows of a flag's comparison for the segments and prerequisites that differ between environments.
struct DependencyRows: PanelView {
    let context: PanelContext
    private var differences: [(id: String, title: String, documents: [Value?])] = []
    private let places: [EnvironmentID]

    init(_ context: PanelContext, of key: FlagKey, in places: [EnvironmentID]) {
        (self.context, self.places) = (context, places)
        let store = context.store
        var (flags, segments) = (Set<FlagKey>(), Set<String>())
        for place in places {
            var (open, seen) = ([key], Set([key]))
            while let next = open.popLast() {
                guard let targeting = store.flag(place, next)?.targeting else { continue }
                let reached = context.segmentKeys(reachedFrom: targeting.segmentKeys, in: place)
                segments.formUnion(
                    reached.map { store.segment(place, $0)?.definition.wholeKey ?? $0 }
                )
                open += targeting.prerequisites.map(\.flag).filter { seen.insert($0).inserted }
            }
            flags.formUnion(seen.subtracting([key]))
        }
        for name in segments.sorted() {
            let documents = places.map { place in
                store.segment(place, name)?.definition.joined { store.segment(place, $0) }.document
            }
            self.add("segment-\(name)", context.say("Segment ", "Segmento ") + name, documents)
        }
        for name in flags.sorted() {
            let title = context.say("Prerequisite ", "Prerrequisito ") + name.rawValue
            self.add(
                "prerequisite-\(name)",
                title,
                places.map { store.flag($0, name)?.definition.document }
            )
        }
    }

    private mutating func add(_ id: String, _ title: String, _ documents: [Value?]) {
        guard self.differences.count < PanelLimits.rowsMax,
            documents.contains(where: { $0 == nil }) || !Self.differingFields(documents).isEmpty
        else { return }
        self.differences.append((id, title, documents))
    }

    private static func differingFields(_ documents: [Value?]) -> [String] {
        let all = documents.compactMap { $0?.fields }
        return Set(all.flatMap(\.keys)).subtracting(DifferenceView.unsaid).sorted().filter { name in
            all.contains { $0[name] != all[0][name] }
        }
    }

    var html: HTML {
        let rows = self.differences.map { id, title, documents -> HTML in
            let names = Self.differingFields(documents)
            let cells = zip(self.places, documents).map { place, document -> HTML in
                let lines =
                    document.map { own in names.map { self.line($0, own, among: documents) } }
                    ?? [self.say("Not created", "Sin crear")]
                let shown = lines.isEmpty ? [self.say("Exists", "Existe")] : lines
                return
                    "<td data-place=\"\(place.environment)\">\(each: shown, { "<p>\($0)</p>" })</td>"
            }
            return """
                <tr id="\(id)" class="differs"><th scope="row">\(title)<small>\(self.say("differs", "difiere"))</small></th>\(cells)</tr>
                """
        }
        return "\(rows)"
    }

    /// A field of one environment, without the elements that all have.
    private func line(_ name: String, _ own: Value, among documents: [Value?]) -> String {
        let words = FieldWords(context: self.context)
        let texts = words.texts(name, own.fields[name] ?? .null)
        let common = documents.compactMap(\.self).reduce(Set(texts)) {
            $0.intersection(words.texts(name, $1.fields[name] ?? .null))
        }
        let shared = self.say(
            "\(self.format.whole(common.count)) in common",
            "\(self.format.whole(common.count)) en común"
        )
        let shown =
            words.cut(texts.filter { !common.contains($0) }) + (common.isEmpty ? [] : [shared])
        return "\(words.label(name)): \(shown.isEmpty ? "–" : shown.joined(separator: ", "))"
    }
}

extension PanelView {
    /// Segments, and those that they contain at any depth.
    func segmentKeys(reachedFrom keys: [String], in place: EnvironmentID) -> Set<String> {
        var (open, seen) = (keys, Set(keys))
        while let key = open.popLast() {
            let inner = self.store.segment(place, key)?.definition.segmentKeys ?? []
            open += inner.filter { seen.insert($0).inserted }
        }
        return seen
    }
}
