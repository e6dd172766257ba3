internal import CExpat

/// The attributes of an element, valid during its event.
struct XMLAttributes {
    fileprivate let pairs: UnsafeMutablePointer<UnsafePointer<CChar>?>?

    /// The value for a name without its prefix.
    subscript(name: String) -> String? {
        var next = self.pairs
        while let pair = next, let key = pair[0], let value = pair[1] {
            if localName(key) == name { return String(cString: value) }
            next = pair + 2
        }
        return nil
    }
}

/// A step through an XML document; names have no prefix.
enum XMLEvent {
    case start(String, XMLAttributes)
    /// With the text since the last event.
    case end(String, text: String)
}

extension ZipArchive {
    /// Parses an entry without keeping it, and refuses document types, which can define entities.
    func parse(
        _ name: String,
        _ visit: @escaping (XMLEvent) throws(Workbook.Failure) -> Void
    ) throws(Workbook.Failure) {
        guard let parser = XML_ParserCreate(nil) else { throw .tooLarge }
        defer { XML_ParserFree(parser) }
        let state = ParserState(parser, visit)
        XML_SetUserData(parser, Unmanaged.passUnretained(state).toOpaque())
        XML_SetStartDoctypeDeclHandler(parser) { data, _, _, _, _ in
            ParserState.of(data).stop(.damaged)
        }
        XML_SetStartElementHandler(parser) { data, name, pairs in
            ParserState.of(data).emit(
                .start(localName(name), XMLAttributes(pairs: pairs)),
                descending: 1
            )
        }
        XML_SetEndElementHandler(parser) { data, name in
            let state = ParserState.of(data)
            state.emit(
                .end(localName(name), text: String(decoding: state.text, as: UTF8.self)),
                descending: -1
            )
        }
        XML_SetCharacterDataHandler(parser) { data, text, count in
            ParserState.of(data).text += UnsafeRawBufferPointer(start: text, count: Int(count))
        }
        try self.read(name) { piece throws(Workbook.Failure) in
            state.pendingBytes += piece.count
            let status = XML_Parse(
                parser,
                piece.baseAddress,
                Int32(piece.count),
                piece.isEmpty ? 1 : 0
            )
            guard status == XML_STATUS_OK else { throw state.failure ?? .damaged }
            guard state.pendingBytes <= ParserState.pendingBytesMax else { throw .tooLarge }
        }
    }
}

private final class ParserState {
    /// Expat reads an unfinished tag again with every piece.
    static let pendingBytesMax = 1 << 20
    private static let depthMax = 64

    var text: [UInt8] = []
    /// The bytes since the last event.
    var pendingBytes = 0
    private(set) var failure: Workbook.Failure?
    private var depth = 0
    private let parser: XML_Parser
    private let visit: (XMLEvent) throws(Workbook.Failure) -> Void

    init(_ parser: XML_Parser, _ visit: @escaping (XMLEvent) throws(Workbook.Failure) -> Void) {
        (self.parser, self.visit) = (parser, visit)
    }

    static func of(_ data: UnsafeMutableRawPointer?) -> ParserState {
        guard let data else { preconditionFailure("the parser lost its state") }
        return Unmanaged<ParserState>.fromOpaque(data).takeUnretainedValue()
    }

    func emit(_ event: XMLEvent, descending levels: Int) {
        self.depth += levels
        self.pendingBytes = 0
        self.text.removeAll(keepingCapacity: true)
        guard self.failure == nil else { return }
        guard self.depth <= Self.depthMax else { return self.stop(.damaged) }
        do { try self.visit(event) } catch { self.stop(error) }
    }

    func stop(_ failure: Workbook.Failure) {
        self.failure = failure
        XML_StopParser(self.parser, 0)
    }
}

private func localName(_ name: UnsafePointer<CChar>?) -> String {
    guard var start = name else { return "" }
    var next = start
    while next.pointee != 0 {
        if next.pointee == CChar(UInt8(ascii: ":")) { start = next + 1 }
        next += 1
    }
    return String(cString: start)
}
