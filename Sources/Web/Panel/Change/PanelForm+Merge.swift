internal import Changes
internal import Flags
internal import Markup

extension PanelForm {
    /// The hidden input that `merge` needs.
    static func base(_ object: some Documented) -> HTML {
        .hidden([("_base", FormMerge.base(of: object))])
    }

    /// Merges `edited`, which is `current` with the values of this form, with the changes of others.
    func merge<Object: Documented>(
        _ edited: Object,
        with current: Object,
        by actor: String = ""
    ) throws -> Object {
        guard self.has("_base") else { return edited }
        return try FormMerge(base: self["_base"], choices: self.choices).merge(
            edited,
            with: current,
            by: actor
        )
    }
}
