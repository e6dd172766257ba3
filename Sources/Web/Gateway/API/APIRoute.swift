internal import BanderaClientProtocol
internal import Flags
internal import Service

/// One verb and path of the API, and how its requests are read.
struct APIRoute: Sendable {
    enum Verb: String, Hashable, Sendable {
        case get = "GET"
        case post = "POST"
        case put = "PUT"
        case patch = "PATCH"
        case delete = "DELETE"
    }

    /// A part of a path.
    enum Segment: Hashable, Sendable {
        /// Exactly this.
        case word(String)
        /// Anything, which the parameter of this name is.
        case name(String)
        /// An organization and its environment: two parts that are one parameter.
        case pair(String)

        var partCount: Int { if case .pair = self { 2 } else { 1 } }
    }

    /// What a request's body is.
    enum Body: Hashable, Sendable {
        /// There is none, or it is parsed later.
        case none
        /// An object of parameters.
        case members
        /// The parameter of this name.
        case member(String)
    }

    let verb: Verb
    let path: [Segment]
    let body: Body
    /// The parameters; `nil` for those of a document, which knows them itself.
    let names: [String]?
    let read: @Sendable (DocumentReader) throws(FlagsError) -> APICall

    init(
        _ verb: Verb,
        _ path: [Segment],
        body: Body,
        names: [String]?,
        read: @escaping @Sendable (DocumentReader) throws(FlagsError) -> APICall
    ) {
        self.verb = verb
        self.path = path
        self.body = body
        self.names = names
        self.read = read
    }

    /// The names of the path's variables.
    var variables: [String] {
        self.path.compactMap { segment in
            switch segment {
            case .name(let name), .pair(let name): name
            case .word: nil
            }
        }
    }

    /// Whether it takes the options of a single write; change sets and methods have them among their own parameters.
    var takesOptions: Bool { self.verb != .get && self.names?.contains("dry_run") != true }

    /// Reads the text of a body.
    func value(_ body: [UInt8]) throws(FlagsError) -> Value {
        // Somebody may have saved it in an editor.
        guard let text = SavedText.utf8(body), text.first(where: { $0 > 0x20 }) == UInt8(ascii: "{")
        else {
            throw FlagsError(.invalidDocument, "the body must be a JSON object, not compressed")
        }
        // An application sends the numbers that it has; those of a rule must be exact.
        if self.names?.contains("context") == true {
            return try JSONReader.context(text, within: .context)
        }
        if self.names?.contains("units") == true {
            return try JSONReader.context(
                text,
                within: .init(bytesMax: GatewayLimits.batchBytesMax)
            )
        }
        return try JSONReader.typed(text)
    }

    /// What the variables of the path are in an address; `nil` if that is another path.
    func match(_ parts: [String]) -> [Value.Field]? {
        var index = 0
        for segment in self.path {
            guard index < parts.count else { return nil }
            if case .word(let word) = segment, !word.isSame(as: parts[index]) { return nil }
            index += segment.partCount
        }
        guard exchange(&index, with: 0) == parts.count else { return nil }
        return self.path.compactMap { segment in
            defer { index += segment.partCount }
            return switch segment {
            case .word: nil
            case .name(let name): Value.Field(name: name, value: .string(parts[index]))
            case .pair(let name):
                Value.Field(name: name, value: .string("\(parts[index])/\(parts[index + 1])"))
            }
        }
    }

    /// The number of parts in the paths that it matches.
    var partCount: Int { self.path.reduce(0) { $0 + $1.partCount } }
}

extension JSONReader.Bounds {
    /// Those of a request that has a context.
    static let context = JSONReader.Bounds(
        bytesMax: ClientProtocolLimits.contextBytesMax,
        valuesMax: ClientProtocolLimits.contextValuesMax
    )
}

/// What a request of the API asks for.
struct APICall {
    enum Kind {
        case read(MethodCall)
        case change(Command)
        case administer(ClusterAction)
        case acknowledge(StreamAcknowledgement)
        /// An SDK's report, which still lacks the body of the request.
        case report(UsageReport)
    }

    let kind: Kind
    let packer: any AnswerPacker
    /// The secret of a new token, which is shown this once.
    var secret: String?
    /// Set if the change depends on its object as it is now.
    var revision: ObjectRevision?
    /// When that object was created, and by which command if this request repeats that one.
    var creation: (revision: Revision, command: Command)?

    /// - Parameters:
    ///   - list: the only list of the answer that is meant.
    ///   - item: the only element of the list that is meant.
    ///   - window: the page of a list that the service answers whole.
    static func read<Request: JSONRequest>(
        _ request: Request,
        _ call: (Request) -> MethodCall,
        only list: String? = nil,
        item: String? = nil,
        window: ListWindow = ListWindow()
    ) -> APICall {
        APICall(
            kind: .read(call(request)),
            packer: DocumentPacker(request, only: list, item: item, window: window)
        )
    }

    static func change(_ command: Command) -> APICall {
        APICall(kind: .change(command), packer: MessagePacker())
    }

    static func administer(_ action: ClusterAction) -> APICall {
        let request = AdministerRequest(command: action)
        return APICall(kind: .administer(action), packer: DocumentPacker(request, only: nil))
    }
}
