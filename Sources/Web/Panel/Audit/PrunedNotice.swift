internal import Markup

extension PanelView {
    /// The note at the end of a history whose older rows were pruned.
    var prunedNotice: HTML {
        """
        <p class="any">\(self.say("Older changes were pruned.", "Los cambios anteriores se depuraron."))</p>
        """
    }
}
