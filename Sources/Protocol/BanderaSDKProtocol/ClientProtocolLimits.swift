internal import Flags

/// Bounds of what clients and nodes say to each other, beside those that `proto/` says of lists.
///
/// All of them keep decoding cheap and bounded; what makes sense is judged by the state machine.
package enum ClientProtocolLimits {
    /// How many levels a value may have: its nested arrays and objects, and the innermost scalar.
    package static let valueDepthMax = FlagsLimits.valueDepthMax + 1
    /// How many elements an array, or fields an object, may have.
    package static let valueElementsMax = 1024
    /// How many levels a document may have: a flag's own around those of a value.
    package static let documentDepthMax = FlagsLimits.valueDepthMax + 10
    /// How many elements an array, or fields an object, of a document may have.
    package static let documentElementsMax = 32_768
    /// The longest string inside a value.
    package static let valueStringBytesMax = 64 << 10
    /// The largest context as JSON, and its most values; it is read between the requests of others.
    package static let contextBytesMax = 256 << 10
    package static let contextValuesMax = 16_384
    /// The longest identifier: a key, a name of a tenant, a region.
    package static let identifierBytesMax = 512
    /// The longest text for people: a flag's name or description, a reason.
    package static let textBytesMax = 16 << 10
    /// How many values a clause may have.
    package static let clauseValuesMax = 16_384
    /// The longest document in a row of history, as JSON.
    package static let auditDocumentBytesMax = 2 << 20
    /// The size of a piece of a request that is larger than a frame.
    package static let transferPieceBytes = 512 << 10
    /// How many rows of usage one message may carry.
    package static let usageRowsMax = 65_536
    /// How many sketches of usage one message may carry.
    package static let usageSketchesMax = 16_384
    /// How many names one message about usage may say.
    package static let usageNamesMax = 65_536
    /// How many registers a sketch has.
    static let usageRegistersMax = 1024
    /// The greatest rank of a register: 64 bits of hash, less 10 for the index, and one.
    static let usageRankMax: UInt32 = 55
}
