internal import Changes
internal import Flags
internal import Markup

extension PanelForm {
    /// The hidden input that `merge` needs.
    static func base(_ object: some Documented, editsLists: Bool = false) -> HTML {
        .hidden([("_base", FormMerge.base(of: object, editsLists: editsLists))])
    }

    /// `nil` if the form has no base.
    var merging: FormMerge? {
        self.has("_base") ? FormMerge(base: self["_base"], choices: self.choices) : nil
    }

    /// Merges `edited`, which is `current` with the values of this form, with the changes of others.
    func merge<Object: Documented>(
        _ edited: Object,
        with current: Object,
        by actor: String = ""
    ) throws -> Object {
        try self.merging?.merge(edited, with: current, by: actor) ?? edited
    }
}
