/// The path and the query of a request.
package struct WebAddress: Hashable, Sendable {
    package struct Parameter: Hashable, Sendable {
        package let name: String
        package let value: String
    }

    /// The longest path and query together.
    package static let bytesMax = 16 << 10

    /// The parts of the path between slashes, decoded.
    package let path: [String]
    /// In order; a name may be there several times.
    package let query: [Parameter]

    package init(path: [String], query: [Parameter]) {
        self.path = path
        self.query = query
    }

    /// Reads the target of a request; `nil` if it is not one that a server can be asked for.
    package init?(_ target: String) {
        guard let (path, end) = target.withBytes({ Self.path(in: $0) }),
            let query = end == target.utf8.count
                ? [] : Self.parameters(Substring(target.utf8.dropFirst(end + 1)))
        else { return nil }
        self.init(path: path, query: query)
    }

    /// The parts of a target's path, and where it ends.
    private static func path(in bytes: Span<UInt8>) -> ([String], end: Int)? {
        guard (1...Self.bytesMax).contains(bytes.count), bytes[0] == UInt8(ascii: "/") else {
            return nil
        }
        var path: [String] = []
        path.reserveCapacity(8)
        var (start, isPlain) = (1, true)
        for index in 1...bytes.count {
            let isLast = index == bytes.count || bytes[index] == UInt8(ascii: "?")
            guard isLast || bytes[index] == UInt8(ascii: "/") else {
                if bytes[index] == UInt8(ascii: "%") { isPlain = false }
                continue
            }
            let text = unsafe bytes.extracting(start..<index).withUnsafeBufferPointer {
                unsafe String(decoding: $0, as: UTF8.self)
            }
            guard let part = isPlain ? text : Self.decode(text[...], plusIsSpace: false) else {
                break
            }
            // `/flags/` is meant as `/flags`.
            if !isLast || !part.isEmpty { path.append(part) }
            if isLast { return (path, index) }
            (start, isPlain) = (index + 1, true)
        }
        return nil
    }

    /// Reads a query, or the body of a form; `nil` if it is not encoded correctly.
    package static func parameters(_ text: Substring) -> [Parameter]? {
        var parameters: [Parameter] = []
        for pair in text.utf8.split(separator: UInt8(ascii: "&")) {
            let equals = pair.firstIndex(of: UInt8(ascii: "=")) ?? pair.endIndex
            guard let name = Self.decode(Substring(pair[..<equals]), plusIsSpace: true),
                let value = Self.decode(Substring(pair[equals...].dropFirst()), plusIsSpace: true)
            else { return nil }
            parameters.append(Parameter(name: name, value: value))
        }
        return parameters
    }

    /// The first value of a parameter; `nil` when there is none.
    package func parameter(_ name: String) -> String? {
        self.query.first { $0.name == name }?.value
    }

    /// The text that percent signs stand for; `nil` if they stand for none in UTF-8.
    package static func decode(_ text: Substring, plusIsSpace: Bool) -> String? {
        let bytes = text.utf8
        guard bytes.contains(where: { $0 == 0x25 || $0 == 0x2B || $0 >= 0x80 || $0 <= 0x20 }) else {
            return String(text)
        }
        var decoded: [UInt8] = []
        var digits = 0
        var value: UInt8 = 0
        for byte in bytes {
            if digits > 0 {
                guard let digit = Character(UnicodeScalar(byte)).hexDigitValue else { return nil }
                value = value << 4 | UInt8(digit)
                digits -= 1
                if digits == 0 { decoded.append(value) }
            } else if byte == UInt8(ascii: "%") {
                digits = 2
                value = 0
            } else {
                decoded.append(plusIsSpace && byte == UInt8(ascii: "+") ? 0x20 : byte)
            }
        }
        guard digits == 0 else { return nil }
        return String(validating: decoded, as: UTF8.self)
    }
}

extension WebAddress {
    /// Writes parameters as they stand behind the question mark.
    package static func encode(query: [(name: String, value: String)]) -> String {
        query.map { "\(Self.encode($0.name))=\(Self.encode($0.value))" }.joined(separator: "&")
    }

    /// Writes all but letters, digits and `-._~` with percent signs.
    package static func encode(_ text: String) -> String {
        var encoded = ""
        for byte in text.utf8 {
            switch byte {
            case 0x30...0x39, 0x41...0x5A, 0x61...0x7A, 0x2D, 0x2E, 0x5F, 0x7E:
                encoded.unicodeScalars.append(UnicodeScalar(byte))
            default:
                encoded += (byte < 16 ? "%0" : "%") + String(byte, radix: 16, uppercase: true)
            }
        }
        return encoded
    }
}
