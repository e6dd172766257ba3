internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Markup
internal import Views

/// The proposals and release steps of other environments that the reader can approve.
struct ApprovalInbox: PanelView {
    let context: PanelContext

    /// The proposals that show their differences, each of which can take a dry run.
    private static let detailedMax = 10

    var html: HTML {
        // A set that changes several environments is listed in each of them.
        var seen = Set(self.store.proposals(in: self.environment, includeFinished: false).map(\.id))
        var (rows, total) = ([HTML](), 0)
        for id in self.store.environments(of: self.environment.organization).map(\.id)
        where id != self.environment {
            let there = self.context.moved(to: id)
            guard there.may(.release) else { continue }
            let view = ProposalsView(there)
            for proposal in view.proposals.reversed()
            where self.store.canApprove(proposal) && view.problems[proposal.id] == nil
                && seen.insert(proposal.id).inserted
            {
                total += 1
                guard rows.count < PanelLimits.rowsMax else { continue }
                rows.append(
                    view.row(proposal, isDetailed: total <= Self.detailedMax, place: self.badge(id))
                )
            }
            let releases = AttentionList(there).unapproved.filter {
                self.store.obstacle(
                    toApproving: $0
                ) == nil
            }
            total += releases.count
            rows += releases.prefix(PanelLimits.rowsMax - rows.count).map { self.row($0, there) }
        }
        guard total > 0 else { return "" }
        return """
            <section id="inbox"><h2>\(self.say("Waiting for you in other environments", "Te esperan en otros entornos"))</h2>
            <ul class="todo requests">\(rows)</ul>\(if: total > rows.count, "<p>\(self.more(total - rows.count))</p>")</section>
            """
    }

    /// A step of a release that waits.
    func row(_ release: Release, _ there: PanelContext) -> HTML {
        let position = ReleaseWords(context: there).position(release)
        let text = self.say(
            "The release waits for an approval at \(position).",
            "El lanzamiento espera una aprobación en el \(position)."
        )
        return """
            <li id="step-of-\(release.id.description)">\(icon: .steps)\
            <div><p><b>\(release.flag.rawValue) \(self.badge(there.environment))</b>\(text)</p></div>\
            <a class="button" href="\(there.link(.releases))">\(self.say("Review", "Revisar"))</a></li>
            """
    }
}
