internal import BanderaClientProtocol
internal import Flags
internal import Markup

/// The uptime in words.
extension PanelView {
    /// `99.998 %`; a dash if nothing was measured.
    func percent(of share: UptimeShare?) -> String {
        share.map { self.format.percent($0.percent / 100, digits: 3) } ?? "–"
    }

    /// `52 s down`.
    func downtime(of share: UptimeShare) -> String {
        guard share.downMilliseconds > 0 else { return self.say("no downtime", "sin caídas") }
        return self.format.duration(milliseconds: share.downMilliseconds)
            + self.say(" down", " de caída")
    }

    /// The period with its downtime; `whole` names a period that was measured completely.
    func note(on uptime: Uptime?, whole: String) -> String {
        guard let uptime else { return self.say("not measured", "sin medir") }
        let since = self.say("since ", "desde el ") + self.format.day(uptime.cluster.since)
        return [uptime.isPartial ? since : whole, self.downtime(of: uptime.cluster)]
            .filter { !$0.isEmpty }.joined(separator: ", ")
    }

    /// The uptime of the last 30 days, for a `dl.strip`.
    func uptimeFigure(_ uptime: Uptime?) -> HTML {
        """
        <div id="uptime"><dt>\(self.say("Uptime", "Disponibilidad"))</dt>\
        <dd><a href="\(self.link(.cluster))">\(self.percent(of: uptime?.cluster))</a>\
        <small>\(self.note(on: uptime, whole: self.say("30 days", "30 días")))</small></dd></div>
        """
    }
}
