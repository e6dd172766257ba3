internal import Advice
internal import Changes
internal import FlagStore
internal import Flags
internal import Markup
internal import TimeZones
internal import Views

/// Rewrites the identifiers in the cluster's messages for people.
enum ClusterText {
    /// For each advice about the switch's options, that about its fields.
    private static let advice: [(option: Phrase, en: String, es: String)] = [
        (.runForEverybody, "choose “Everybody”", "elige «Todos»"),
        (.useEverybody, "choose “Everybody”", "elige «Todos»"),
        (.addOnly, "choose “Take it from all others”", "marca «Quitárselo a los demás»"),
        (.runOnFirst, "turn it on as before first", "enciéndelo primero como antes"),
        (
            .scheduleOnFirst, "first schedule it as before, for an earlier time",
            "prográmalo primero como antes, para una hora anterior"
        ),
        (.removeException, "remove the exception", "quita la excepción"),
    ]

    /// The phrase with names for actors, and labels for fields and options.
    static func naming(_ phrase: Phrase, in language: Language) -> Phrase {
        phrase.replacing { part in
            if let own = Self.advice.first(where: { $0.option.id == part.id }) {
                return .verbatim(language.either(own.en, own.es))
            }
            if let list = part.arguments(if: .fieldNames)?[0].literal {
                let names = list.split(separator: ", ").map(String.init)
                return .verbatim(
                    names.map { Self.label($0, in: language) ?? $0 }.joined(separator: ", ")
                )
            }
            guard let actor = part.literal.map({ ActorID($0) }) else { return nil }
            return switch actor {
            case .member, .token, .operator: .verbatim(actor.shortName)
            default: nil
            }
        }
    }

    /// The label of a field, for the middle of a sentence.
    static func label(_ field: String, in language: Language) -> String? {
        FieldWords.declaredLabels[field].map {
            let label = language.either($0.0, $0.1)
            return label.dropFirst().contains(where: \.isUppercase) ? label : label.lowercased()
        }
    }
}

extension PanelView {
    /// A warning or an effect, with the reader's words for its times, fields and advice.
    func clusterMessage(_ phrase: Phrase) -> HTML {
        .message(self.readable(phrase), in: self.format.language)
    }

    private func readable(_ phrase: Phrase) -> Phrase {
        phrase.replacing { part in
            if let time = part.time { return .verbatim(self.format.moment(time)) }
            // The times of change sets read as they were entered, in the organization's zone.
            if let time = part.arguments(if: .scheduledTime)?[1].time {
                let format = self.context.organizationFormat
                return .verbatim("\(format.moment(time)) (\(format.zone.name))")
            }
            if part.arguments(if: .cancelCommand) != nil {
                return .verbatim(self.say("cancel it under Releases", "cancélalo en Lanzamientos"))
            }
            guard let object = part.arguments(if: .objectIn),
                object[1].literal == self.environment.description
            else { return nil }
            return object[0]
        }
    }

    /// A recorded reason in quotation marks, and then the people who approved the change.
    func quotation(ofReason recorded: String) -> HTML {
        let reason = RecordedReason(recorded)
        var text = reason.text.isEmpty ? "" : " “\(reason.text)”"
        if !reason.approvers.isEmpty {
            text += self.say(" approved by ", " con la aprobación de ")
            text += reason.approvers.map(self.person).joined(separator: ", ")
        }
        return "\(if: !text.isEmpty, " <span class=\"any\">\(String(text.dropFirst()))</span>")"
    }

    /// The reason of a recorded action; a decision replaces the cluster's own, which is in one language.
    func reason(_ recorded: String, of actor: String, decision: () -> String?) -> HTML {
        guard Principal(actor).isCluster, !recorded.isEmpty else {
            return self.quotation(ofReason: recorded)
        }
        let text = decision() ?? self.cause(ofFailure: recorded)
        return " <span class=\"any\">(\(text))</span>"
    }

    /// The cluster's reason for ending a change set.
    func cause(ofFailure english: String) -> String {
        let language = self.format.language
        let phrase = self.readable(.failure(english, in: self.environment))
        return ClusterText.naming(phrase, in: language).text(in: language)
    }
}
