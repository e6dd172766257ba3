internal import BanderaWire
internal import Flags

/// A message of OTLP, in either of its encodings.
///
/// Fields are decoded when they are read, so the many that Bandera ignores cost no allocation.
enum OTLPMessage {
    /// The number of a field in protobuf, and its name in JSON.
    typealias Field = (number: UInt64, name: String)

    case protobuf(ArraySlice<UInt8>)
    case json(Value)

    /// Visits the elements of a repeated field, or a single message if it is present.
    func each(_ field: Field, _ visit: (OTLPMessage) throws(Status) -> Void) throws(Status) {
        switch self {
        case .protobuf(var rest):
            while let (number, content) = try rest.popField() {
                guard number == field.number, case .bytes(let bytes) = content else { continue }
                try visit(.protobuf(bytes))
            }
        case .json(let value):
            let member = value[field.name]
            for item in member.arrayItems ?? [member] where item != .null {
                guard case .object = item else { throw .badTraces("\(field.name) needs objects") }
                try visit(.json(item))
            }
        }
    }

    /// A string; `nil` if it is absent, too long, or has control characters.
    func text(_ field: Field) throws(Status) -> String? {
        let text: String? =
            switch try self.content(of: field) {
            case .bytes(let bytes): String(decoding: bytes, as: UTF8.self)
            case .json(.string(let text)): text
            default: nil
            }
        guard let text, text.utf8.count <= OTLPLimits.textBytesMax else { return nil }
        return text.utf8.allSatisfy { $0 >= 0x20 } ? text : nil
    }

    /// The bits of an integer, an enum or a Boolean.
    func whole(_ field: Field) throws(Status) -> UInt64? {
        switch try self.content(of: field) {
        case .bits(let bits): bits
        case .json(.bool(let isTrue)): isTrue ? 1 : 0
        case .json(.number(let number)): Int64(exactly: number).map(UInt64.init(bitPattern:))
        case .json(.string(let text)): Int64(text).map(UInt64.init(bitPattern:))
        default: nil
        }
    }

    func double(_ field: Field) throws(Status) -> Double? {
        switch try self.content(of: field) {
        case .bits(let bits): Double(bitPattern: bits)
        case .json(.number(let number)): number
        default: nil
        }
    }

    /// The ID of a trace or a span; 0, which OTLP calls invalid, if it is absent or malformed.
    func id(_ field: Field) throws(Status) -> UInt128 {
        switch try self.content(of: field) {
        case .bytes(let bytes) where bytes.count <= 16: bytes.reduce(0) { $0 << 8 | UInt128($1) }
        case .json(.string(let text)): UInt128(text, radix: 16) ?? 0
        default: 0
        }
    }

    private func content(of field: Field) throws(Status) -> FieldContent? {
        switch self {
        case .json(let value): return .json(value[field.name])
        case .protobuf(var rest):
            var last: FieldContent?
            while let (number, content) = try rest.popField() {
                if number == field.number { last = content }
            }
            return last
        }
    }
}

private enum FieldContent {
    case bits(UInt64)
    case bytes(ArraySlice<UInt8>)
    case json(Value)
}

extension ArraySlice<UInt8> {
    /// Removes the first field of a protobuf message; `nil` at its end.
    fileprivate mutating func popField() throws(Status) -> (UInt64, FieldContent)? {
        guard !self.isEmpty else { return nil }
        let tag = try self.popVarint()
        switch tag & 7 {
        case 0: return (tag >> 3, .bits(try self.popVarint()))
        case 1, 5:
            let bytes = try self.pop(tag & 7 == 1 ? 8 : 4)
            return (tag >> 3, .bits(bytes.reversed().reduce(0) { $0 << 8 | UInt64($1) }))
        case 2:
            let length = try self.popVarint()
            return (tag >> 3, .bytes(try self.pop(length)))
        default: throw .badTraces("the body is not protobuf")
        }
    }

    private mutating func popVarint() throws(Status) -> UInt64 {
        if let value = Varint.read(from: { self.popFirst() }) { return value }
        throw .badTraces("a number has no end")
    }

    private mutating func pop(_ count: UInt64) throws(Status) -> ArraySlice<UInt8> {
        guard count <= self.count else { throw .badTraces("a field is longer than its message") }
        defer { self = self.dropFirst(Int(count)) }
        return self.prefix(Int(count))
    }
}

extension Status {
    /// The body is no `ExportTraceServiceRequest`.
    static func badTraces(_ problem: String) -> Status {
        Status(code: .invalidArgument, message: "the traces cannot be read: \(problem)")
    }
}
