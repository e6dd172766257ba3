package import BanderaWire
package import CBanderaMessages
internal import Flags

extension Clause: WireStruct {
    static func initialize(_ message: UnsafeMutablePointer<Bandera__Flags__V1__Clause>?) {
        bandera__flags__v1__clause__init(message)
    }

    func fill(_ message: inout Bandera__Flags__V1__Clause, in arena: Arena) {
        message.attribute = arena.bytes(self.attribute)
        message.comparison = arena.bytes(self.comparison.rawValue)
        message.n_values = self.values.count
        message.values = arena.messages(self.values)
        message.is_negated = self.isNegated ? 1 : 0
        message.ignores_case = self.ignoresCase ? 1 : 0
        message.is_lenient = self.isLenient ? 1 : 0
    }

    /// Reads the C form; an operator that is not known here is kept as it is.
    init(_ message: UnsafePointer<Bandera__Flags__V1__Clause>) throws(WireError) {
        let raw = message.pointee
        self.init(
            attribute: try raw.attribute.identifier("attribute"),
            ClauseOperator(try raw.comparison.identifier("operator")),
            try readMessages(
                raw.n_values,
                raw.values,
                max: ClientProtocolLimits.clauseValuesMax,
                "values"
            ),
            isNegated: raw.is_negated != 0,
            ignoresCase: raw.ignores_case != 0,
            isLenient: raw.is_lenient != 0
        )
    }
}

/// A rule of a segment has nothing but clauses.
extension [Clause]: WireStruct {
    package static func initialize(
        _ message: UnsafeMutablePointer<Bandera__Flags__V1__SegmentRule>?
    ) {
        bandera__flags__v1__segment_rule__init(message)
    }

    package func fill(_ message: inout Bandera__Flags__V1__SegmentRule, in arena: Arena) {
        message.n_clauses = self.count
        message.clauses = arena.messages(self)
    }

    package init(_ message: UnsafePointer<Bandera__Flags__V1__SegmentRule>) throws(WireError) {
        self = try readMessages(
            message.pointee.n_clauses,
            message.pointee.clauses,
            max: ListMax.clause,
            "clauses"
        )
    }
}
