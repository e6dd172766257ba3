internal import Panel

/// The forms of the panel, in both encodings.
enum FormFuzz {
    static func run(_ input: [UInt8]) {
        for type in ["application/x-www-form-urlencoded", "multipart/form-data; boundary=b"] {
            guard let fields = try? FormEncoding.fields(input, type: type) else { continue }
            // A byte that is no UTF-8 becomes a replacement character of three bytes.
            let size = fields.reduce(0) { $0 + $1.name.utf8.count + $1.bytes.count }
            precondition(size <= 3 * input.count, "a form is larger than its body")
        }
    }
}
