internal import Flags

/// Calls that a door cannot finish.
extension Phrase {
    static let nodeStopping = Phrase(
        en: "this node is stopping; ask another",
        es: "este nodo se está deteniendo; usa otro"
    )
}
