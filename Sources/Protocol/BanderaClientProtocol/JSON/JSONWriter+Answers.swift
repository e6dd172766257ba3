internal import Flags

extension JSONWriter {
    /// Writes a member that is a part of an answer, or null.
    mutating func member(_ name: StaticString, _ part: (some JSONAnswer)?) {
        self.name(name.description)
        if let part { part.write(to: &self) } else { self.null() }
    }
}
