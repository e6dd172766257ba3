internal import Flags

/// Overload and shutdown of a node.
extension Phrase {
    static let recordsClosed = Phrase(
        en:
            "the record store of this node is being replaced, or the node stops; try again, or ask another node",
        es:
            "este nodo está reemplazando su base de datos o se está deteniendo; reintenta o usa otro nodo"
    )
    static let tooManyComparisons = Phrase(
        en: "too many comparisons of this node are going on; try again later",
        es: "este nodo tiene demasiadas comparaciones en curso; reintenta más tarde"
    )
    static let tooManyPages = Phrase(
        en: "this organization has too many pages open on this node; try again",
        es: "esta organización tiene demasiadas páginas abiertas en este nodo; reintenta"
    )
}
