internal import Advice
internal import FlagStore
internal import Flags
internal import Markup
internal import TimeZones
internal import Views

/// Rewrites the identifiers in the cluster's messages for people.
enum ClusterText {
    /// The text with names for actors, and labels for lists of fields in parentheses.
    static func naming(_ text: String, in language: Language) -> String {
        let pieces = text.split(separator: "(", omittingEmptySubsequences: false)
        let labelled = pieces.dropFirst().map { piece -> String in
            let list = piece.prefix { $0 != ")" }
            let names = list.split(separator: ", ")
            let labels = names.compactMap { Self.label(String($0), in: language) }
            guard labels.count == names.count else { return "(\(piece)" }
            return "(\(labels.joined(separator: ", "))\(piece[list.endIndex...])"
        }
        return Self.replacingWords(in: String(pieces[0]) + labelled.joined()) { word in
            let parts = word.split(separator: "/")
            let isActor =
                parts.count == 3 && ["member", "token"].contains(parts[0])
                || parts.count == 2 && parts[0] == "operator"
            return isActor ? parts.last.map(String.init) : nil
        }
    }

    /// The label of a field, for the middle of a sentence.
    static func label(_ field: String, in language: Language) -> String? {
        FieldWords.declaredLabels[field].map {
            let label = language.either($0.0, $0.1)
            return label.dropFirst().contains(where: \.isUppercase) ? label : label.lowercased()
        }
    }

    /// Replaces words, and keeps the punctuation after them.
    static func replacingWords(in text: String, with replacement: (String) -> String?) -> String {
        text.split(separator: " ", omittingEmptySubsequences: false).map { word -> String in
            let marks = word.reversed().prefix { ",.:;)".contains($0) }.count
            return replacement(String(word.dropLast(marks))).map { $0 + word.suffix(marks) }
                ?? String(word)
        }.joined(separator: " ")
    }
}

extension PanelView {
    /// A warning or an effect, with the reader's words for its times, fields and advice.
    func clusterMessage(_ phrase: Phrase) -> HTML {
        let language = self.format.language
        guard var text = phrase[language] else { return .message(phrase, in: language) }
        if let command = text.firstRange(of: "bandera schedule cancel "),
            text[command.upperBound...].allSatisfy(\.isNumber)
        {
            text.replaceSubrange(
                command.lowerBound...,
                with: self.say("cancel it under Releases", "cancélalo en Lanzamientos")
            )
        }
        return .message(.verbatim(self.readable(clusterText: text)), in: language)
    }

    /// A text with the reader's words for times and fields.
    func readable(clusterText text: String) -> String {
        let scheduling = self.context.organizationFormat
        // The times of change sets read as they were entered, in the organization's zone.
        let isSchedule = text.contains(self.say("hange set ", "onjunto de cambios "))
        let zone = " (\(scheduling.zone.name))"
        let place = self.say(" in ", " en ") + "\(self.environment): "
        let bare = (isSchedule ? text.replacing(zone, with: "") : text).replacing(place, with: ": ")
        return ClusterText.replacingWords(in: bare) { word in
            if word.contains("T"), let time = try? Timestamp(parsing: word) {
                return isSchedule ? scheduling.moment(time) + zone : self.format.moment(time)
            }
            guard word.contains("_"), self.store.flag(self.environment, FlagKey(word)) == nil,
                self.store.segment(self.environment, word) == nil
            else { return nil }
            return ClusterText.label(word, in: self.format.language)
        }
    }

    /// A recorded reason in quotation marks, and then the people who approved the change.
    func quotation(ofReason recorded: String) -> HTML {
        var (reason, approval) = (recorded, "")
        // The cluster appends the approvals to the author's reason, in English.
        if Phrase.reason(recorded).id != nil, let mark = recorded.ranges(of: ", approved by ").last
        {
            let names = recorded[mark.upperBound...].split(separator: ", ").map { actor in
                self.person(String(actor.prefix { $0 != " " && $0 != ")" }))
            }
            approval =
                self.say(" approved by ", " con la aprobación de ") + names.joined(separator: ", ")
            let head = recorded[..<mark.lowerBound]
            reason =
                head.ranges(of: " (proposal ").last.map { String(head[..<$0.lowerBound]) } ?? ""
        }
        let text = (reason.isEmpty ? "" : " “\(reason)”") + approval
        return "\(if: !text.isEmpty, " <span class=\"any\">\(String(text.dropFirst()))</span>")"
    }

    /// The reason of a recorded action; a decision replaces the cluster's own, which is in one language.
    func reason(_ recorded: String, of actor: String, decision: () -> String?) -> HTML {
        guard RecordedActor(actor).isCluster, !recorded.isEmpty else {
            return self.quotation(ofReason: recorded)
        }
        let text = decision() ?? self.cause(ofFailure: recorded)
        return " <span class=\"any\">(\(text))</span>"
    }

    /// The cluster's reason for ending a change set.
    func cause(ofFailure english: String) -> String {
        let language = self.format.language
        let text = Phrase.failure(english, in: self.environment).text(in: language)
        return self.readable(clusterText: ClusterText.naming(text, in: language))
    }
}
