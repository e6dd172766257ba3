package import Flags

extension TeamMember {
    /// Reads a member as mail programs write people: `Ana López <ana@acme.example>`, or only the address.
    package static func names(_ text: String) -> (name: String, displayName: String?) {
        guard text.hasSuffix(">"), let start = text.lastIndex(of: "<") else { return (text, nil) }
        let full = text[..<start].filter { $0 != "\"" }.trimmed
        return (text[start...].dropFirst().dropLast().trimmed, full.isEmpty ? nil : full)
    }
}
