internal import BanderaClientProtocol
internal import Flags
internal import Markup
internal import Views

/// The flags that are probably no longer needed, and the cause for each.
struct StaleFlagList: PanelView {
    private static let usualDays: UInt32 = 30

    let context: PanelContext
    /// Empty unless the parameter `state` asks for them.
    private(set) var flags: [FlagKey: StaleFlag] = [:]
    let isShown: Bool
    private let days: UInt32

    init(_ context: PanelContext, parameter: (String) -> String) async throws {
        self.context = context
        self.isShown = parameter("state") == FlagSelection.stale
        self.days = UInt16(parameter("days")).map { UInt32($0) } ?? Self.usualDays
        var request = StaleFlagsRequest(environment: context.environment, days: self.days)
        while self.isShown {
            let answer = try await context.ask(request)
            for flag in answer.flags { self.flags[flag.key] = flag }
            guard answer.hasMore, let last = answer.flags.last else { break }
            request.after = last.key.rawValue
        }
    }

    /// The filter for the time without a change.
    var filter: HTML {
        let label = { (days: UInt32) in
            self.say("Same result for \(days) days", "Mismo resultado por \(days) días")
        }
        let others = Set([7, 90, 365, self.days]).subtracting([Self.usualDays]).sorted()
        return self.filter(
            "days",
            any: label(Self.usualDays),
            others.map { (String($0), label($0)) }
        )
    }

    var advice: HTML {
        let guide = self.manualLink(
            self.tell("Find them in your code", "Encuéntralos en tu código"),
            to: "Guides/CodeReferences.md"
        )
        let text = self.say(
            "These flags are overdue, or give everybody the same result. Remove them from your code, then archive them.",
            "Estos flags están vencidos o dan el mismo resultado a todos. Quítalos de tu código y luego archívalos."
        )
        return "<p class=\"after\">\(text) \(guide).</p>"
    }

    var heads: HTML {
        """
        <th class="cause">\(self.say("Cause", "Causa"))</th>\
        <th class="refs">\(self.say("Code references", "Referencias en el código"))</th>
        """
    }

    func cells(_ key: FlagKey) -> HTML {
        guard let flag = self.flags[key] else { return "" }
        let causes: [String?] = [
            flag.temporaryUntil.map(self.format.day).map {
                self.say("Needed until \($0)", "Necesario hasta el \($0)")
            },
            flag.unchangedSince.map(self.format.day).map {
                self.say(
                    "Everybody gets \(flag.variation) since \($0)",
                    "Todos reciben \(flag.variation) desde el \($0)"
                )
            },
            flag.endsAt.map(self.format.day).map { self.say("Ends on \($0)", "Termina el \($0)") },
        ]
        var references: HTML =
            "<span class=\"any\">\(self.say("never scanned", "nunca se buscó"))</span>"
        if let count = flag.codeReferences {
            let lines = self.count(count, ("line", "lines"), ("línea", "líneas"))
            references =
                count == 0
                ? self.tell("none", "ninguna")
                : "<a href=\"\(self.link(.flags, key.rawValue))#code\">\(lines)</a>"
        }
        return """
            <td class="cause">\(each: causes.compactMap(\.self), { "<div>\($0)</div>" })</td>\
            <td class="refs">\(references)</td>
            """
    }
}
