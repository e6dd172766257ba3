internal import BanderaClientProtocol
internal import Changes
internal import Declarative
internal import Flags
internal import Markup

/// The difference between two states of objects, in words.
struct DifferenceView: PanelView {
    /// One field that differs.
    struct Row {
        let label: String
        let removed: [String]
        let added: [String]
        /// Whether the texts are elements that leave and join a list.
        var isList = false

        var html: HTML {
            let (minus, plus): (HTML, HTML) =
                self.isList ? (" data-sign=\"−\"", " data-sign=\"+\"") : ("", "")
            let removed: HTML = "\(each: self.removed, { "<del\(minus)>\($0)</del> " })"
            let added: HTML = "\(each: self.added, { "<ins\(plus)>\($0)</ins> " })"
            guard !self.hasSentences else {
                return "<span class=\"stack\">\(removed)\(added)</span>"
            }
            let hasBoth = !self.isList && !self.removed.isEmpty && !self.added.isEmpty
            return "\(removed)\(if: hasBoth, "\(icon: .right) ")\(added)"
        }

        /// Whether the texts would run together unless each has its own line.
        private var hasSentences: Bool {
            let hasSeveral = self.removed.count > 1 || self.added.count > 1
            return (self.removed + self.added).contains {
                $0.count > 40 || hasSeveral && $0.contains(" ")
            }
        }
    }

    let context: PanelContext

    /// Fields that the cluster sets by itself, or that are secret.
    static let unsaid: Set = [
        "revision", "created_revision", "created_at", "created_by", "updated_at", "updated_by",
        "revoked_at", "release", "recorded_start", "recorded_end", "salt", "sha256", "organization",
        "phase", "level",
    ]
    /// Objects that only accompany the change of another one.
    static let sideEffects: Set = ["release", "alert", "proposal", "experiment"]

    /// The fields in which two documents differ; null stands for an object that does not exist.
    func rows(_ before: Value, _ after: Value) -> [Row] {
        let words = FieldWords(context: self.context)
        let grouped = Value.comparingGroups(before, after, words.groups)
        let (old, new) = (grouped.before.fields, grouped.after.fields)
        let rows: [Row] = Set(old.keys).union(new.keys).subtracting(Self.unsaid).sorted().flatMap {
            name -> [Row] in
            let (was, now) = (old[name] ?? .null, new[name] ?? .null)
            guard was != now, name != "archived" || before != .null else { return [] }
            if name == "branding" || name == "quotas" { return self.rows(was, now) }
            // The members of a segment are values of its attribute.
            let attribute =
                ["included", "excluded"].contains(name) ? new["attribute"].map(ValueText.text) : nil
            let (removed, added) = words.difference(
                attribute.flatMap(NameKind.init(attribute:))?.rawValue ?? name,
                was,
                now
            )
            return removed.isEmpty && added.isEmpty
                ? []
                : [
                    Row(
                        label: words.label(name),
                        removed: before == .null ? [] : self.first(removed),
                        added: after == .null ? [] : self.first(added),
                        isList: [was, now].contains { if case .array = $0 { true } else { false } }
                    )
                ]
        }
        let (was, now) = (self.typeOfFlag(old), self.typeOfFlag(new))
        guard was != now else { return rows }
        return [Row(label: self.say("Type", "Tipo"), removed: was, added: now)] + rows
    }

    private func first(_ texts: [String]) -> [String] {
        let rest = texts.count - PanelLimits.changedEntriesMax
        return rest > 0 ? texts.prefix(PanelLimits.changedEntriesMax) + [self.more(rest)] : texts
    }

    /// The name of the type of a flag's document; none for any other document.
    private func typeOfFlag(_ fields: [String: Value]) -> [String] {
        guard case .array(let variations) = fields["variations"],
            let kind = variations.first?.fields["value"]?.kind
        else { return [] }
        return [self.flagWords.name(of: kind)]
    }

    /// A line for each field, as a history shows them.
    func lines(_ before: Value, _ after: Value) -> HTML {
        "\(each: self.rows(before, after), { "<p class=\"diff\">\($0.label) \($0.html)</p>" })"
    }

    /// The list of a review.
    func html(_ previews: [WritePreview]) -> HTML {
        let all = previews.filter { !Self.sideEffects.contains($0.kind) }
        var items: [HTML]
        if all.count == 1, let only = all.first, only.before != .null, only.after != .null {
            items = self.rows(only.before, only.after).map {
                "<li><b>\($0.label)</b>\($0.html)</li>"
            }
        } else {
            items = all.prefix(PanelLimits.differencesMax).map {
                let lines = self.lines($0.before, $0.after)
                guard $0.before == .null, ["flag", "segment"].contains($0.kind) else {
                    return "<li><b>\($0.subject)</b>\(lines)</li>"
                }
                // All fields of a new object would bury the rest of the review.
                return
                    "<li><details><summary><b>\($0.subject)</b> \(self.say("new", "nuevo"))</summary>\(lines)</details></li>"
            }
        }
        if all.count > PanelLimits.differencesMax {
            items.append("<li>\(self.more(all.count - PanelLimits.differencesMax))</li>")
        }
        return "\(if: !items.isEmpty, "<ul class=\"deltas\">\(items)</ul>")"
    }
}

extension PanelView {
    /// The end of a list that was cut.
    func more(_ number: Int) -> String {
        self.say("and \(self.format.whole(number)) more", "y \(self.format.whole(number)) más")
    }
}
