internal import Advice
internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Insights
internal import Markup
internal import Views

/// Turns one flag on or off.
struct FlagSwitchAction: PanelAction {
    static let name = "flag-switch"
    static let right = AccessAction.release
    static let isProposable = true
    let context: PanelContext

    func change(_ form: PanelForm) async throws -> PanelChange {
        let parts = form["switch"].split(separator: " ")
        guard parts.count == 2 else { throw Status.unreadableForm }
        let (isOn, flag) = (parts[0] == "on", try self.flag(named: String(parts[1])))
        let (english, spanish) = isOn ? ("Turn on", "Encender") : ("Turn off", "Apagar")
        var change = PanelChange(
            title: "\(self.say(english, spanish)) \(flag.key)",
            verb: self.here(english, spanish),
            writes: []
        )
        if !isOn || flag.status == .active {
            change.undo = ChangeUndoAction(context: self.context).button
        }
        change.isDestructive = !isOn
        if isOn || form.has("who"), self.hasChangeSets {
            if isOn { try self.checkNotRolledBack(flag) }
            let fields = try await RecipientFields(self.context, flag: flag, isOn: isOn, form)
            (change.choices, change.flag, change.awaitsChoice) = (
                fields.html, flag.key, fields.isEmpty
            )
            change.namesUsers = form.has("who")
            if !fields.isEmpty { change.request = fields.request }
            if form.has("exception") {
                change.title = self.say(
                    "Remove an exception of \(flag.key)",
                    "Quitar una excepción de \(flag.key)"
                )
                change.verb = self.here("Remove", "Quitar")
                change.isDestructive = false
            }
        } else {
            change.writes = try await self.writes(turning: [flag], on: isOn)
        }
        return change
    }
}

extension PanelView {
    /// A flag that was rolled back is turned on again only on its own page, with the reason in sight.
    func checkNotRolledBack(_ flag: Flag) throws {
        guard flag.status == .rolledBack else { return }
        throw InputError(self.rollbackAdvice(flag), code: .failedPrecondition)
    }

    /// The writes of the switch, without those that change nothing, now or after a schedule.
    fileprivate func writes(turning flags: [Flag], on isOn: Bool) async throws -> [WriteRequest] {
        if isOn { try flags.forEach(self.checkNotRolledBack) }
        let others = flags.filter {
            (isOn ? !$0.isServing || !$0.isForAnybody : $0.enabled)
                || self.lastSchedule(of: [$0.key]) != nil
        }
        return try await self.context.writes(turning: others.map(\.key), on: isOn)
    }
}

/// Changes the selected flags of a list.
struct FlagBulkAction: PanelAction {
    static let name = "flag-bulk"
    static let right = AccessAction.prepare
    let context: PanelContext

    /// The controls; the first button is the one that Enter presses.
    func bar(for found: FlagSelection, isArchived: Bool) -> HTML {
        let (percentage, tag) = (
            self.say("Percentage", "Porcentaje"), self.say("Add a tag", "Agregar etiqueta")
        )
        let edits: HTML = """
            <input name="rollout" size="9" inputmode="decimal" aria-label="\(percentage)" placeholder="\(percentage)">
            <input name="tag" size="13" aria-label="\(tag)" placeholder="\(tag)">
            <button class="button"\(self.needs(.prepare))>\(self.say("Apply…", "Aplicar…"))</button>
            <button class="button" name="do" value="on"\(self.needs(self.proposable(.release)))>\(self.say("Turn on…", "Encender…"))</button>
            <button class="button" name="do" value="off"\(self.needs(self.proposable(.release)))>\(self.say("Turn off…", "Apagar…"))</button>
            <button class="button" name="do" value="archive"\(self.needs(.prepare))>\(self.say("Archive…", "Archivar…"))</button>
            """
        let unarchive: HTML = """
            <button class="button" name="do" value="unarchive"\(self.needs(self.proposable(.release)))>\(self.say("Unarchive…", "Desarchivar…"))</button>
            """
        return """
            <div class="bulk" data-picked><b>\(self.say("Selected:", "Selección:")) <span data-n></span></b>\(self.selectAll(found))
            \(isArchived ? unarchive : edits)
            <button class="icon" type="reset" aria-label="\(self.say("Select none", "Quitar la selección"))">\(icon: .x)</button></div>
            """
    }

    /// The choice of the flags on all pages; it carries the filters, and their latest change.
    private func selectAll(_ found: FlagSelection) -> HTML {
        guard found.keys.count > PanelLimits.rowsMax else { return "" }
        let (all, limit) = (
            self.format.whole(found.keys.count), self.format.whole(PanelLimits.bulkFlagsMax)
        )
        guard found.keys.count <= PanelLimits.bulkFlagsMax else {
            return self.tell(
                "<small>To select all pages, filter to \(limit) flags.</small>",
                "<small>Para seleccionar todas las páginas, filtra a \(limit) flags.</small>"
            )
        }
        return """
            <label><input type="checkbox" name="all" value="\(found.revision.description)" data-total="\(all)"> \
            \(self.say("Select all \(all) that match", "Seleccionar los \(all) que coinciden"))</label>\
            \(HTML.hidden(FlagSelection.parameters.map { ("filter-\($0)", self.context.parameter($0)) }))
            """
    }

    /// The checked flags, or those that match and have not changed since the reader saw the list.
    private func selection(_ form: PanelForm) async throws -> [Flag] {
        var keys = form.lines("key")
        if form.has("all") {
            let parameter = { (name: String) in form.all("filter-\(name)").last ?? "" }
            let stale = try await StaleFlagList(self.context, parameter: parameter).flags
            keys = FlagSelection(self.context, stale: stale, parameter: parameter).keys.map(
                \.rawValue
            )
        }
        guard keys.count <= PanelLimits.bulkFlagsMax else {
            let limit = self.format.whole(PanelLimits.bulkFlagsMax)
            throw InputError(
                self.say("Select at most \(limit) flags.", "Selecciona como máximo \(limit) flags.")
            )
        }
        let seen = try form.has("all") ? form.revision("all") : self.store.applied
        return try keys.map(self.flag(named:)).filter { $0.revision <= seen }
    }

    /// Puts each flag before its prerequisites, which cannot be archived while it needs them.
    private static func dependentsFirst(_ flags: [Flag]) -> [Flag] {
        var waiting = Dictionary(flags.map { ($0.key, $0) }) { $1 }
        var ordered: [Flag] = []
        func visit(_ key: FlagKey) {
            guard let flag = waiting.removeValue(forKey: key) else { return }
            for other in flag.targeting.prerequisites { visit(other.flag) }
            ordered.append(flag)
        }
        for flag in flags.reversed() { visit(flag.key) }
        return ordered.reversed()
    }

    func change(_ form: PanelForm) async throws -> PanelChange {
        var flags = try await self.selection(form)
        if form["do"] == "archive" { flags = Self.dependentsFirst(flags) }
        if form["do"] == "unarchive" {
            // A prerequisite was archived after the flags that need it, and must return before them.
            flags = flags.filter(\.isArchived).sorted { $0.revision > $1.revision }
        }
        let all = self.count(flags.count, ("flag", "flags"), ("flag", "flags"))
        var change = PanelChange(
            title: self.say("Change \(all)", "Cambiar \(all)"),
            verb: self.here("Save", "Guardar"),
            writes: ["on", "off"].contains(form["do"])
                ? try await self.writes(turning: flags, on: form["do"] == "on")
                : try flags.flatMap { try self.writes(for: $0, form) }
        )
        change.isDestructive = ["off", "archive"].contains(form["do"])
        if self.hasChangeSets { change.undo = ChangeUndoAction(context: self.context).button }
        if form["do"] == "archive" {
            self.describeArchiving(flags.filter { !$0.isArchived }, in: &change)
        } else if form["do"] == "unarchive" {
            change.title = self.say("Unarchive \(all)", "Desarchivar \(all)")
            change.verb = self.here("Unarchive \(all)", "Desarchivar \(all)")
            change.effect = self.say("The flags return turned off.", "Los flags vuelven apagados.")
        }
        return change
    }

    /// Names the flags that are in use first, instead of the same difference for each.
    private func describeArchiving(_ flags: [Flag], in change: inout PanelChange) {
        let (active, others) = (flags.filter(\.isServing), flags.filter { !$0.isServing })
        let all = self.count(flags.count, ("flag", "flags"), ("flag", "flags"))
        let some = self.count(
            active.count,
            ("is active", "are active"),
            ("está activo", "están activos")
        )
        change.title =
            self.say("Archive \(all)", "Archivar \(all)") + (active.isEmpty ? "" : "; \(some)")
        change.verb = self.here("Archive \(all)", "Archivar \(all)")
        change.effect = self.say(
            "Applications use the default in their code.",
            "Las aplicaciones usan el valor predeterminado de su código."
        )
        if !active.isEmpty { change.confirmation = String(active.count) }
        let scans = self.store.codeScans(in: self.environment)
        let used = flags.filter { FlagReferences(to: $0, in: scans).count ?? 0 > 0 }
        let groups = [
            (self.say("Active", "Activos"), active), (self.say("Not active", "No activos"), others),
            (self.say("Still in your code", "Aún están en tu código"), used),
        ]
        let items = groups.filter { !$0.1.isEmpty }.map { name, flags -> HTML in
            "<li><b>\(name)</b>\(self.flagWords.some(flags.map(\.key.rawValue), max: PanelLimits.bulkKeysShownMax))</li>"
        }
        change.summary = "<ul class=\"deltas\">\(items)</ul>"
    }

    private func writes(for flag: Flag, _ form: PanelForm) throws -> [WriteRequest] {
        var patch = FlagPatch()
        switch form["do"] {
        case "archive":
            return [
                WriteRequest(
                    command: .archiveFlag(self.environment, flag.key),
                    basedOn: flag.revision
                )
            ]
        case "unarchive":
            let command = Command.restoreFlag(
                self.environment,
                flag.key,
                flag.definition,
                from: flag.revision
            )
            return [WriteRequest(command: command, basedOn: flag.revision)]
        default:
            if !form["rollout"].isEmpty {
                patch.rollout = try self.percentage(form["rollout"])
            }
            if !form.lines("tag").isEmpty {
                patch.tags = Set(flag.labels.tags + form.lines("tag")).sorted()
            }
        }
        return try self.writes(patching: flag, patch)
    }
}
