/// The slices that a unit belongs to; a text is empty if it is unknown.
package struct UnitLabels: Hashable, Sendable {
    /// The kinds of slices that have a label, in the order of the wire and of the record store.
    package static let kinds: [UnitSlice.Kind] = [.variation, .company, .plan, .region]

    /// Empty, or one for each of `kinds`.
    private var texts: [String] = []

    /// Takes a text for each of `kinds`, or none.
    package init(texts: [String] = []) {
        for (index, text) in zip(Self.kinds.indices, texts) { self.merge(text, at: index) }
    }

    /// Whether all labels are unknown.
    package var isEmpty: Bool { self.texts.isEmpty }

    /// One text for each of `kinds`.
    package var all: [String] { self.isEmpty ? Self.kinds.map { _ in "" } : self.texts }

    /// The slices that have a label.
    package var slices: [UnitSlice] {
        zip(Self.kinds, self.texts).compactMap { $1.isEmpty ? nil : UnitSlice(kind: $0, name: $1) }
    }

    /// Adds the labels of another report.
    package mutating func merge(_ other: UnitLabels) {
        guard !self.isEmpty else {
            self = other
            return
        }
        for (index, text) in other.texts.enumerated() { self.merge(text, at: index) }
    }

    /// Keeps the greater of two texts, so that the order of reports does not matter.
    ///
    /// A text that is too long is ignored.
    package mutating func merge(_ text: String, at index: Int) {
        guard !text.isEmpty, text.utf8.count <= ExperimentLimits.labelBytesMax else { return }
        if self.isEmpty { self.texts = self.all }
        guard !self.texts[index].isSame(as: text),
            self.texts[index].utf8.lexicographicallyPrecedes(text.utf8)
        else { return }
        self.texts[index] = text
    }

    package static func == (lhs: Self, rhs: Self) -> Bool {
        lhs.texts.elementsEqual(rhs.texts) { $0.isSame(as: $1) }
    }
}
