internal import BanderaWire
internal import Changes
internal import Flags
internal import Gateway
internal import Markup
internal import Views

/// Answers `suggest.js`: the suggestions for a search `q`, or the names of each `value`.
struct SuggestionRoute: PanelView {
    let context: PanelContext

    /// The empty list that all inputs of a page share.
    var list: HTML {
        """
        <div id="suggestions" role="listbox" popover="manual" data-keep data-address="\(self.link(.suggestions))" \
        aria-label="\(self.say("Suggestions", "Sugerencias"))"></div>
        """
    }

    func response() throws(Status) -> WebResponse {
        guard self.context.request.verb == "POST" else { throw Status.notAllowed(["POST"]) }
        let form = try PanelForm(self.context.request)
        guard let kind = NameKind(rawValue: form["kind"]) else { throw .unreadableForm }
        let values = form.all("value")
        guard values.count <= PanelLimits.namesMax else { throw .formTooLarge }
        return .page(values.isEmpty ? self.options(kind, form["q"]) : self.lookUp(values, kind))
    }

    private func options(_ kind: NameKind, _ text: String) -> HTML {
        let options = self.directory.suggestions(kind, for: text).enumerated().map {
            index,
            value -> HTML in
            """
            <div role="option" id="suggestion-\(index)" data-value="\(value.id)"><b>\(value.name)</b> \
            <small>\(self.notes(on: value, kind).filter { !$0.isEmpty }.joined(separator: " · "))</small></div>
            """
        }
        return "\(options)"
    }

    /// The facts that tell suggestions of the same name apart.
    private func notes(on value: NamedValue, _ kind: NameKind) -> [String] {
        let id = value.id == value.name ? "" : value.id
        switch kind {
        case .company:
            let plan = self.store.company(value.id, of: self.environment.organization)?.plan ?? ""
            return [id, self.directory.name(of: plan, .plan)]
        case .flag:
            let flag = self.store.flag(self.environment, FlagKey(value.id))
            return [value.alias, flag.map { self.flagWords.stateName($0) } ?? ""]
        case .segment: return [value.alias]
        default: return [id]
        }
    }

    /// One element for each value, in their order.
    private func lookUp(_ lines: [String], _ kind: NameKind) -> HTML {
        let (directory, texts) = (self.directory, lines.map(ValueText.string))
        let names = directory.names(of: texts, kind)
        let entries = directory.match(texts, kind).enumerated().map { index, match -> HTML in
            let text = texts[index]
            switch match {
            case .id:
                return "<p data-name=\"\(names[index] == text ? lines[index] : names[index])\"></p>"
            case .name(let value):
                let problem = self.say("“\(text)” is not an ID.", "«\(text)» no es un ID.")
                return
                    "<p\(if: text == lines[index], " data-id=\"\(value.id)\"")>\(problem) \(self.offer(value))</p>"
            case .shared(let all):
                let problem = self.say(
                    "Several are named “\(text)”.",
                    "Hay varios con el nombre «\(text)»."
                )
                return
                    "<p>\(problem) \(all.map(self.offer))</p>"
            case .unknown(let nearest):
                let problem = self.say("Nothing matches “\(text)”.", "Nada coincide con «\(text)».")
                return "<p>\(problem) \(nearest.map(self.offer) ?? "")</p>"
            }
        }
        return "\(entries)"
    }

    private func offer(_ value: NamedValue) -> HTML {
        let name = value.name == value.id ? value.id : "\(value.name) (\(value.id))"
        return """
            <button class="link" type="button" data-meant="\(value.id)">\
            \(self.say("Did you mean \(name)?", "¿Quisiste decir \(name)?"))</button>
            """
    }
}

extension PanelView {
    /// The names of companies, plans and regions, in the reader's language.
    var directory: NameDirectory {
        self.store.names(in: self.environment, language: self.format.language)
    }
}

extension PanelForm {
    /// The values that some lists have in quotes; they are never taken for names.
    func quoted(_ names: [String]) -> Set<String> {
        Set(names.flatMap(self.lines).filter { $0.hasPrefix("\"") }.map(ValueText.string))
    }
}
