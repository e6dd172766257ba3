internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
internal import Markup
internal import Views

extension PanelView {
    var flagWords: FlagWords { FlagWords(context: self.context) }

    /// The flag with a key, archived or not.
    func flag(named key: String) throws -> Flag {
        guard let flag = self.store.flag(self.environment, FlagKey(key)) else {
            var nearest = NearestName(to: key)
            for stored in self.store.view(of: self.environment)?.flags() ?? [] {
                nearest.consider(stored.flag.key.rawValue)
            }
            let hint =
                nearest.found.map { self.say(" Did you mean \($0)?", " ¿Quisiste decir \($0)?") }
                ?? ""
            throw InputError(
                self.say(
                    "There is no flag “\(key)” in \(self.environment).",
                    "No existe el flag «\(key)» en \(self.environment)."
                ) + hint,
                code: .notFound
            )
        }
        return flag
    }

    /// The writes that give a flag another definition.
    func writes(making flag: Flag, _ definition: FlagDefinition) throws -> [WriteRequest] {
        try definition.update(from: flag.definition, in: self.environment).enumerated().map {
            WriteRequest(command: $1, basedOn: $0 == 0 ? flag.revision : nil)
        }
    }

    /// The writes of a patch; values that the flag has today are kept in it if a schedule may change them first.
    func writes(patching flag: Flag, _ patch: FlagPatch) throws -> [WriteRequest] {
        guard self.lastSchedule(of: [flag.key]) == nil else {
            let command = Command.updateFlag(self.environment, flag.key, patch)
            return patch.isEmpty ? [] : [WriteRequest(command: command, basedOn: flag.revision)]
        }
        var definition = flag.definition
        patch.fill(&definition)
        return try self.writes(making: flag, flag.carryingGroups(into: definition))
    }

    /// The time of the last waiting change of some flags.
    func lastSchedule(of keys: [FlagKey]) -> Timestamp? {
        let objects = keys.map {
            ChangedObject(.flag, $0.rawValue, in: self.environment.environment)
        }
        return self.store.changeSets(changingAnyOf: Set(objects), in: self.environment)
            .compactMap(\.at).max()
    }

    /// The change of one flag; it can be undone if it leaves the status alone.
    func change(
        of flag: Flag,
        to definition: FlagDefinition,
        title: String,
        verb: String? = nil
    ) throws -> PanelChange {
        var change = PanelChange(
            title: title,
            verb: verb ?? self.here("Save", "Guardar"),
            writes: try self.writes(making: flag, definition)
        )
        if definition.status == flag.status, change.writes.count == 1 {
            change.undo = ChangeUndoAction(context: self.context).button
        }
        return change
    }

    /// The form that all switches of a page send.
    var switchForm: HTML {
        "<form id=\"switch\" method=\"post\" action=\"\(self.link(to: FlagSwitchAction.self))\"></form>"
    }

    /// - Parameter needs: the attributes for the right to release, which a list looks up once.
    func flagSwitch(_ flag: Flag, _ needs: HTML) -> HTML {
        guard !flag.isArchived, flag.status != .completed else { return "" }
        let needs =
            flag.status == .rolledBack ? HTML.disabled(because: self.rollbackAdvice(flag)) : needs
        return """
            <button class="switch" form="switch" role="switch" aria-checked="\(String(flag.isServing))" \
            aria-label="\(flag.key.rawValue)" name="switch" value="\(flag.isServing ? "off" : "on") \(flag.key.rawValue)"\(needs)></button>
            """
    }

    /// Why a flag that was rolled back cannot be turned on.
    func rollbackAdvice(_ flag: Flag) -> String {
        self.say(
            "\(flag.key) was rolled back. On its page, restore a revision from the history, or reopen it as a draft.",
            "\(flag.key) fue revertido. En su página, restaura una revisión del historial o reábrelo como borrador."
        )
    }

    /// The way back to the list, and to a flag.
    func flagCrumbs(_ key: FlagKey? = nil) -> HTML {
        """
        <nav class="crumbs" aria-label="\(self.say("Breadcrumb", "Ruta"))"><a href="\(self.link(.flags))">Flags</a>\
        \(key.map { "\(icon: .right)\(self.flagWords.anchor($0))" } ?? HTML(""))</nav>
        """
    }

    func notANumber(_ text: String) -> InputError {
        InputError(
            self.say(
                "“\(text)” is not a number such as 1500 or 0.5, of up to 15 digits.",
                "«\(text)» no es un número como 1500 o 0.5, de hasta 15 dígitos."
            )
        )
    }

    /// Refuses `1.500` in Spanish, where the point often separates thousands.
    func checkIsUnambiguous(_ text: String) throws {
        let parts = text.trimmed.split(separator: ".")
        // The panel itself never writes a number with a last zero.
        guard self.format.language != .english, parts.count == 2, parts[1].count == 3,
            parts[1].last == "0", let whole = Int(parts[0]), (1...999).contains(whole.magnitude),
            let number = Double(text.trimmed)
        else { return }
        let (large, small) = (parts.joined(), Value.number(number).json)
        throw InputError(
            self.say(
                "“\(text)” is ambiguous: write \(large) or \(small).",
                "«\(text)» es ambiguo: escribe \(large) o \(small)."
            )
        )
    }

    /// Reads a percentage: `25`, `12,5 %`.
    func percentage(_ text: String) throws -> RolloutPercentage {
        let number = String(text.filter { $0 != "%" }.map { $0 == "," ? "." : $0 }).trimmed
        guard let percentage = try? RolloutPercentage(parsing: number) else {
            throw InputError(
                self.say(
                    "“\(text)” is not a percentage from 0 to 100 with up to three decimals.",
                    "«\(text)» no es un porcentaje de 0 a 100 con hasta tres decimales."
                )
            )
        }
        return percentage
    }
}

extension FlagSelection {
    /// The flags that the parameters of the page's address select.
    init(_ context: PanelContext) { self.init(context, parameter: context.parameter) }

    init(_ context: PanelContext, stale: [FlagKey: StaleFlag] = [:], parameter: (String) -> String)
    {
        self.init(context.store.view(of: context.environment), stale: stale, parameter: parameter)
    }
}

extension Flag {
    /// The kind of all its values.
    var kind: Value.Kind { self.variations.first?.value.kind ?? .bool }

    /// The right to change who gets which value.
    var rightToEdit: AccessAction { self.status == .draft ? .prepare : .release }
}

extension PanelForm {
    /// A field with a revision.
    func revision(_ name: String) throws(Status) -> Revision {
        guard let number = UInt64(self[name]), (1..<1 << 60).contains(number) else {
            throw .unreadableForm
        }
        return Revision(number)
    }
}
