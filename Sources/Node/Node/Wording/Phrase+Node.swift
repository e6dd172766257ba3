internal import Flags

/// Overload and shutdown of a node.
extension Phrase {
    static let tooManyRecordReads = Phrase(
        en: "too many reads of the records wait on this node; try again, or ask another node",
        es: "este nodo tiene demasiadas lecturas en espera; reintenta o usa otro nodo"
    )
    static let recordsClosed = Phrase(
        en:
            "the record store of this node is being replaced, or the node stops; try again, or ask another node",
        es:
            "este nodo está reemplazando su base de datos o se está deteniendo; reintenta o usa otro nodo"
    )
    static let tooManyLists = Phrase(
        en: "too many lists of this organization wait on this node; try again, or ask another node",
        es:
            "esta organización tiene demasiadas listas en espera en este nodo; reintenta o usa otro nodo"
    )
    static let tooManyComparisons = Phrase(
        en: "too many comparisons of this node are going on; try again later",
        es: "este nodo tiene demasiadas comparaciones en curso; reintenta más tarde"
    )
    static let tooManyPages = Phrase(
        en: "this organization has too many pages open on this node; try again",
        es: "esta organización tiene demasiadas páginas abiertas en este nodo; reintenta"
    )
    static let tooManyEventQueries = Phrase(
        en: "too many queries of events run on this node: try again, or ask another node",
        es: "hay demasiadas consultas de eventos en este nodo: reintenta o pregunta a otro nodo"
    )
    static let engineFailed = Phrase(
        en:
            "the event engine did not answer the query: try again or choose a shorter period; the log of node {0} has the cause",
        es:
            "el motor de eventos no respondió la consulta: reintenta o elige un período más corto; el log del nodo {0} tiene la causa"
    )
    static let engineUnusable = Phrase(
        en:
            "node {0} cannot use the event engine, which is down or configured wrongly; new events wait on the nodes: an operator finds the cause in the log of that node",
        es:
            "el nodo {0} no puede usar el motor de eventos, que está caído o mal configurado; los eventos nuevos esperan en los nodos: un operador encuentra la causa en el log de ese nodo"
    )
}
