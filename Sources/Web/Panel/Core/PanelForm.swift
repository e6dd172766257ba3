internal import BanderaCompression
internal import BanderaCrypto
internal import BanderaValues
internal import BanderaWire
internal import Gateway
internal import Markup

/// The fields of a form, in the order of the page.
///
/// Names that begin with `_` belong to `ChangeFlow`.
struct PanelForm: Sendable {
    typealias Field = FormEncoding.Field

    private let fields: [Field]
    private let values: [String: [[UInt8]]]
    /// The media type and the body that the first step of a change has sent, compressed if it is large.
    private var source: (type: String, body: [UInt8]) = ("", [])

    init(_ fields: [Field]) {
        self.fields = fields
        self.values = Dictionary(grouping: fields, by: \.name).mapValues { $0.map(\.bytes) }
    }

    /// Reads a form, with the form of an earlier step that it carries.
    ///
    /// Fields of the later step replace those of the same name.
    init(_ request: WebRequest) throws(Status) {
        var source = (type: request.header("content-type") ?? "", body: request.body)
        var form = PanelForm(try FormEncoding.fields(source.body, type: source.type))
        if form.has("_form") {
            guard let body = Base64Address.decode(form["_form"]) else { throw .unreadableForm }
            source = (form["_type"], body)
            let text =
                Gzip.marks(body)
                ? try? Gzip.decompress(body, bytesMax: PanelLimits.textFormBytesMax) : body
            guard let text else { throw .unreadableForm }
            let earlier = try FormEncoding.fields(text, type: source.type)
            form = PanelForm(earlier.filter { !form.has($0.name) } + form.fields)
        } else if source.body.count > PanelLimits.formBytesMax,
            source.body.count <= PanelLimits.textFormBytesMax
        {
            source.body = Gzip.compress(source.body, level: 1) ?? source.body
        }
        guard source.body.count <= PanelLimits.formBytesMax else { throw .formTooLarge }
        self = form
        self.source = source
    }

    /// Hidden inputs that carry the form, its files and the choices of a merge to the next step.
    var carried: HTML {
        let choices = self.choices.map { ("_keep", $0) }
        return .hidden(
            [("_type", self.source.type), ("_form", Base64Address.encode(self.source.body))]
                + choices
        )
    }

    /// The decisions on conflicts, of this step and the earlier ones.
    var choices: [String] {
        self.fields.filter { $0.name.hasPrefix("_keep") }.map { Self.text($0.bytes) }
    }

    /// The form with a further field.
    func adding(_ name: String, _ value: String) -> PanelForm {
        var form = PanelForm(self.fields + [Field(name: name, bytes: Array(value.utf8))])
        form.source = self.source
        return form
    }

    func has(_ name: String) -> Bool { self.values[name] != nil }

    /// The last value of a field, without white space around it; empty if there is none.
    subscript(name: String) -> String { self.values[name]?.last.map(Self.text)?.trimmed ?? "" }

    /// All values of a field, as they were typed.
    func all(_ name: String) -> [String] { self.values[name]?.map(Self.text) ?? [] }

    /// The lines of all values of a field, each once, without empty ones.
    func lines(_ name: String) -> [String] {
        var seen: Set<[UInt8]> = [[]]
        return self.all(name).flatMap { $0.split(separator: "\n") }.map(\.trimmed)
            .filter { seen.insert(Array($0.utf8)).inserted }
    }

    /// The contents of an uploaded file; empty if none was chosen.
    func file(_ name: String) -> [UInt8] { self.values[name]?.last ?? [] }

    /// The contents of the files that were chosen in one field.
    func files(_ name: String) -> [[UInt8]] { self.values[name] ?? [] }

    /// The repeated parts of a form, such as rules: each begins with a field of this name.
    func groups(_ name: String) -> [PanelForm] {
        let starts = self.fields.indices.filter { self.fields[$0].name == name }
        return zip(starts, starts.dropFirst() + [self.fields.count]).map {
            PanelForm(Array(self.fields[$0..<$1]))
        }
    }

    /// Browsers send every line break as CR LF.
    private static func text(_ bytes: [UInt8]) -> String {
        String(decoding: bytes.filter { $0 != 0x0D }, as: UTF8.self)
    }
}
