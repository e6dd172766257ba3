internal import BanderaClientProtocol
internal import Changes
internal import Flags
internal import Markup
internal import TimeZones
internal import Views

/// The choice between making a change now and at a time of the organization's time zone.
struct ScheduleField: PanelView {
    let context: PanelContext

    /// The chosen time, as `ChangeTerms` takes it; empty for now.
    func time(in form: PanelForm) throws -> String {
        guard form["_when"] == "later" else { return "" }
        guard !form["_at"].isEmpty else {
            throw InputError(self.say("Enter a date and a time.", "Indica una fecha y una hora."))
        }
        // The cluster would refuse it too, but with times in UTC.
        let format = self.context.organizationFormat
        guard try WrittenTime(parsing: form["_at"]).moment(in: format.zone) > format.now else {
            let now = "\(format.moment(format.now)) (\(format.zone.name))"
            throw InputError(
                self.say(
                    "This time has passed. It is now \(now).",
                    "Esa hora ya pasó. Ahora es \(now)."
                )
            )
        }
        return form["_at"]
    }

    /// Plans a request again for the chosen time, whose warnings and effects differ from those of now.
    ///
    /// - Returns: the refusal of the time; the plan is then that for an hour after `last`, or from now.
    func plan(
        _ request: inout (any ChangeSetRequest)?,
        _ run: inout PlanView,
        at form: PanelForm,
        orAfter last: Timestamp?
    ) async -> PanelFailure? {
        guard form["_when"] == "later", var timed = request else { return nil }
        do {
            timed.terms.at = try self.time(in: form)
            run = try await self.context.plan(timed)
            request = timed
            return nil
        } catch {
            timed.terms.at = (last ?? self.context.now).advanced(by: 3_600_000).rfc3339
            if let later = try? await self.context.plan(timed) { run = later }
            return PanelFailure(error, language: self.format.language)
        }
    }

    /// The inputs, with the values of a form and the refusal of its time.
    func html(_ form: PanelForm = PanelForm([]), problem: HTML? = nil) -> HTML {
        let isLater = form["_when"] == "later"
        let zone = self.context.organizationFormat.zone.name
        let label = self.say("Date and time (\(zone))", "Fecha y hora (\(zone))")
        let refusal: HTML? = problem.map {
            "<div id=\"time-problem\" role=\"alert\">\(HTML.notice(.bad, $0))</div>"
        }
        return """
            <fieldset class="choose"><legend>\(self.say("When", "Cuándo"))</legend><div><span class="seg words">\
            <label><input type="radio" name="_when" value="now"\(if: !isLater, " checked")>\(self.say("Now", "Ahora"))</label>\
            <label><input type="radio" name="_when" value="later"\(if: isLater, " checked")>\(self.say("At…", "Más tarde…"))</label>\
            </span></div></fieldset>
            <label class="field" data-if="later">\(label)<input type="datetime-local" name="_at" value="\(form["_at"])"\
            \(if: problem != nil, " aria-invalid=\"true\" aria-describedby=\"time-problem\"")></label>\(refusal ?? "")
            """
    }

    /// `Mar 1, 09:00 (America/Mexico_City)`: a scheduled time reads as it was entered.
    func words(_ time: Timestamp) -> HTML {
        let format = self.context.organizationFormat
        return
            "<time datetime=\"\(time.rfc3339)\">\(format.moment(time)) (\(format.zone.name))</time>"
    }
}
