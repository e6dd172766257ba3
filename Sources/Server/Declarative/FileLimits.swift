package import BanderaClientProtocol

/// The limits of the files that are read together.
package struct FileLimits: Sendable {
    package let files: Int
    /// Bytes in all; each use of an alias counts.
    package var bytes: Int
    /// Values in all; each use of an alias counts.
    package var values: Int

    /// Those of the command line.
    package static let local = FileLimits(files: 20_000, bytes: 64 << 20, values: 2_000_000)
    /// Those of the command line for another product's files, which have much that is not imported.
    package static let imported = FileLimits(files: 20_000, bytes: 64 << 20, values: 8_000_000)
    /// Those of a node, which reads the files of all tenants.
    package static let node = FileLimits(files: 1_000, bytes: 8 << 20, values: 1_000_000)

    /// Levels of nesting in a file.
    static let depthMax = 64
    /// Directives `%TAG` in a YAML file: the parser compares each with all others.
    static let directivesMax = 100
    /// Errors of a file that are shown to people, and that are looked for in one of its items.
    static let problemsShownMax = 50
    /// Fields of one object that a warning names.
    static let fieldsNamedMax = 8
    /// IDs that an answer lists of those that a segment with parts gains or loses.
    static let idsListedMax = 1_000
    /// Objects whose histories are read one by one; for more, all rows are read once.
    static let historiesReadMax = 32
    /// Rows of history in the error of a change that came too late.
    package static let staleRowsMax: UInt32 = 20
    /// Rows in one request when a whole history is read.
    package static let pageRows: UInt32 = 1_000

    /// Whether the number and the size of the files are within the limits.
    package func admits(_ texts: [FileText]) -> Bool {
        texts.count <= self.files && texts.reduce(0) { $0 + $1.content.count } <= self.bytes
    }
}
