package import BanderaWire
package import CBanderaMessages
package import Flags

package typealias RawValue = Bandera__Flags__V1__Value
package typealias RawField = Bandera__Flags__V1__ValueField

/// How large a value may be.
package struct ValueBounds {
    /// How many levels it may have: nested arrays and objects, and the innermost scalar.
    let depthMax: Int
    /// How many elements an array, or fields an object, may have.
    let elementsMax: Int
    var stringBytesMax = ClientProtocolLimits.valueStringBytesMax
    var nameBytesMax = ClientProtocolLimits.identifierBytesMax

    /// An attribute of a context.
    static let context = ValueBounds(
        depthMax: FlagsLimits.documentDepthMax,
        elementsMax: ClientProtocolLimits.contextValuesMax,
        stringBytesMax: ClientProtocolLimits.contextBytesMax,
        nameBytesMax: ClientProtocolLimits.contextBytesMax
    )
    /// What a flag gives, or a clause compares with.
    static let value = ValueBounds(
        depthMax: ClientProtocolLimits.valueDepthMax,
        elementsMax: ClientProtocolLimits.valueElementsMax
    )
    /// A whole thing, such as a flag, with values in it.
    static let document = ValueBounds(
        depthMax: ClientProtocolLimits.documentDepthMax,
        elementsMax: ClientProtocolLimits.documentElementsMax
    )
}

extension Value: OmittedWireStruct {
    package static var empty: Value { .null }

    package static func initialize(_ message: UnsafeMutablePointer<RawValue>?) {
        bandera__flags__v1__value__init(message)
    }

    package func fill(_ message: inout RawValue, in arena: Arena) {
        switch self {
        case .null:
            message.kind_case = BANDERA__FLAGS__V1__VALUE__KIND_NULL_VALUE
            message.null_value = 1
        case .bool(let bool):
            message.kind_case = BANDERA__FLAGS__V1__VALUE__KIND_BOOL_VALUE
            message.bool_value = bool ? 1 : 0
        case .number(let number):
            message.kind_case = BANDERA__FLAGS__V1__VALUE__KIND_NUMBER_VALUE
            message.number_value = number
        case .string(let string):
            message.kind_case = BANDERA__FLAGS__V1__VALUE__KIND_STRING_VALUE
            message.string_value = arena.bytes(string)
        case .array(let elements):
            message.kind_case = BANDERA__FLAGS__V1__VALUE__KIND_ARRAY_VALUE
            message.array_value = arena.message(bandera__flags__v1__value_array__init) { array in
                array.n_elements = elements.count
                array.elements = arena.messages(elements)
            }
        case .object(let fields):
            message.kind_case = BANDERA__FLAGS__V1__VALUE__KIND_OBJECT_VALUE
            message.object_value = arena.message(bandera__flags__v1__value_object__init) {
                $0.n_fields = fields.count
                $0.fields = arena.fields(fields)
            }
        }
    }

    package init(_ message: UnsafePointer<RawValue>) throws(WireError) {
        try self.init(message, depth: 1, .value)
    }

    /// Reads a whole thing, such as a flag; absent is null.
    package init(document message: UnsafeMutablePointer<RawValue>?) throws(WireError) {
        guard let message else {
            self = .null
            return
        }
        try self.init(UnsafePointer(message), depth: 1, .document)
    }

    fileprivate init(
        _ message: UnsafePointer<RawValue>,
        depth: Int,
        _ bounds: ValueBounds
    ) throws(WireError) {
        guard depth <= bounds.depthMax else {
            throw WireError(code: .tooDeep, message: "a value has more than \(depth - 1) levels")
        }
        switch message.pointee.kind_case {
        case BANDERA__FLAGS__V1__VALUE__KIND_NULL_VALUE:
            self = .null
        case BANDERA__FLAGS__V1__VALUE__KIND_BOOL_VALUE:
            self = .bool(message.pointee.bool_value != 0)
        case BANDERA__FLAGS__V1__VALUE__KIND_NUMBER_VALUE:
            // NaN is not equal to itself, which no replicated state can bear.
            guard message.pointee.number_value.isFinite else {
                throw WireError(code: .outOfRange, message: "a number is not finite")
            }
            self = .number(message.pointee.number_value)
        case BANDERA__FLAGS__V1__VALUE__KIND_STRING_VALUE:
            self = .string(
                try message.pointee.string_value.string(
                    byteCountMax: bounds.stringBytesMax,
                    "a string value"
                )
            )
        case BANDERA__FLAGS__V1__VALUE__KIND_ARRAY_VALUE:
            let array = try require(message.pointee.array_value, "array").pointee
            self = .array(
                try readMessages(
                    array.n_elements,
                    array.elements,
                    max: bounds.elementsMax,
                    "an array"
                ) { (element) throws(WireError) -> Value in
                    try Value(element, depth: depth + 1, bounds)
                }
            )
        case BANDERA__FLAGS__V1__VALUE__KIND_OBJECT_VALUE:
            let object = try require(message.pointee.object_value, "object").pointee
            self = .object(
                try readFields(
                    object.n_fields,
                    object.fields,
                    max: bounds.elementsMax,
                    "an object",
                    depth: depth + 1,
                    bounds
                )
            )
        default:
            throw WireError(code: .missing, message: "a value of no known kind")
        }
    }
}

extension Arena {
    /// Builds the fields of an object or the attributes of a context.
    package func fields(
        _ fields: [Value.Field]
    ) -> UnsafeMutablePointer<UnsafeMutablePointer<RawField>?>? {
        self.messages(fields, bandera__flags__v1__value_field__init) { field, message in
            message.name = self.bytes(field.name)
            message.value = field.value.build(in: self)
        }
    }
}

/// Reads the attributes of a context.
func readAttributes(
    _ count: Int,
    _ array: UnsafeMutablePointer<UnsafeMutablePointer<RawField>?>?,
    max: Int,
    _ field: String
) throws(WireError) -> [Value.Field] {
    try readFields(count, array, max: max, field, .context)
}

/// Reads the fields of an object, sorted by name; no name twice.
package func readFields(
    _ count: Int,
    _ array: UnsafeMutablePointer<UnsafeMutablePointer<RawField>?>?,
    max: Int,
    _ field: String,
    depth: Int = 1,
    _ bounds: ValueBounds = .value
) throws(WireError) -> [Value.Field] {
    var fields = try readNotes(count, array, max: max, field, depth: depth, bounds)
    fields.sort { $0.name < $1.name }
    for index in fields.indices.dropFirst() where fields[index - 1].name == fields[index].name {
        throw WireError(code: .outOfRange, message: "\(field) has a name twice")
    }
    return fields
}

/// Reads names and values as they come.
func readNotes(
    _ count: Int,
    _ array: UnsafeMutablePointer<UnsafeMutablePointer<RawField>?>?,
    max: Int,
    _ field: String,
    depth: Int = 1,
    _ bounds: ValueBounds
) throws(WireError) -> [Value.Field] {
    try readMessages(count, array, max: max, field) { (message) throws(WireError) -> Value.Field in
        Value.Field(
            name: try message.pointee.name.string(byteCountMax: bounds.nameBytesMax, "name"),
            value: try Value(try require(message.pointee.value, "value"), depth: depth, bounds)
        )
    }
}
