internal import CLibYAML

/// The events of the parser libyaml, which reads a text without recursion and leaves aliases as they are.
final class YAMLEvents {
    struct Event {
        enum Kind {
            case scalar, list, object, alias, document
            /// Of a list, an object or a document.
            case end
            case endOfText
        }

        var kind = Kind.end
        let line: Int
        /// The value of a scalar, or the name of an alias.
        var text = ""
        var tag = ""
        var anchor = ""
        var isPlain = false
    }

    private let path: String
    private let input: UnsafeMutableBufferPointer<UInt8>
    private let parser = UnsafeMutablePointer<yaml_parser_t>.allocate(capacity: 1)

    init(_ text: [UInt8], path: String) {
        self.path = path
        self.input = .allocate(capacity: text.count)
        _ = self.input.initialize(fromContentsOf: text)
        yaml_parser_initialize(self.parser)
        yaml_parser_set_encoding(self.parser, YAML_UTF8_ENCODING)
        yaml_parser_set_input_string(self.parser, self.input.baseAddress, text.count)
    }

    deinit {
        yaml_parser_delete(self.parser)
        self.parser.deallocate()
        self.input.deallocate()
    }

    func next() throws(FileFailure) -> Event {
        var raw = yaml_event_t()
        guard yaml_parser_parse(self.parser, &raw) == 1 else { throw self.failure }
        defer { yaml_event_delete(&raw) }
        var event = Event(line: raw.start_mark.line + 1)
        switch raw.type {
        case YAML_SCALAR_EVENT:
            let scalar = raw.data.scalar
            let bytes = UnsafeBufferPointer(start: scalar.value, count: scalar.length)
            (event.kind, event.text) = (.scalar, String(decoding: bytes, as: UTF8.self))
            event.tag = scalar.quoted_implicit == 1 ? "!" : Self.text(scalar.tag)
            event.anchor = Self.text(scalar.anchor)
            event.isPlain = scalar.style == YAML_PLAIN_SCALAR_STYLE
        case YAML_SEQUENCE_START_EVENT:
            let list = raw.data.sequence_start
            (event.kind, event.tag, event.anchor) = (
                .list, Self.text(list.tag), Self.text(list.anchor)
            )
        case YAML_MAPPING_START_EVENT:
            let map = raw.data.mapping_start
            (event.kind, event.tag, event.anchor) = (
                .object, Self.text(map.tag), Self.text(map.anchor)
            )
        case YAML_ALIAS_EVENT: (event.kind, event.text) = (.alias, Self.text(raw.data.alias.anchor))
        case YAML_STREAM_START_EVENT: return try self.next()
        case YAML_DOCUMENT_START_EVENT: event.kind = .document
        case YAML_STREAM_END_EVENT, YAML_NO_EVENT: event.kind = .endOfText
        default: break
        }
        return event
    }

    private static func text(_ pointer: UnsafeMutablePointer<UInt8>?) -> String {
        guard let pointer else { return "" }
        return String(cString: pointer)
    }

    /// The reason why the text is not YAML, with the line.
    private var failure: FileFailure {
        let parser = self.parser.pointee
        var reason =
            "not valid YAML: " + (parser.problem.map { String(cString: $0) } ?? "too large")
        var line = parser.problem_mark.line + 1
        if parser.error == YAML_READER_ERROR {
            line = self.input.prefix(parser.problem_offset).count { $0 == 0x0A } + 1
            let code = String(parser.problem_value, radix: 16, uppercase: true)
            let digits = String(repeating: "0", count: max(0, 4 - code.count)) + code
            reason += ": write U+\(digits) as \"\\u\(digits)\", in double quotes"
        } else if let context = parser.context {
            let start = parser.context_mark.line + 1
            reason += " (\(String(cString: context)), which starts in line \(start))"
        }
        let text = String(decoding: self.input, as: UTF8.self)
        let cause = SyntaxCause.find(in: text, line: line, isJSON: false)
        return .file(self.path, line: cause?.line ?? line, cause?.reason ?? reason)
    }
}
