/// A copy of the sources, with every mutant in it.
struct MutationCopy {
    let root: String
    let folder: String

    /// The program that the copy builds to.
    var program: String { self.folder + "/.build/release/bandera-sim" }

    /// Copies what changed since the last time, and patches it.
    func prepare() throws {
        let manifest = try self.text("Package.swift")
        try Folder.write(Array(manifest.utf8), to: self.folder + "/Package.swift")
        var unpatched = Set(MutantTable.all.flatMap { $0.patches.map(\.file) })
        var written: Set<String> = []
        func write(_ bytes: [UInt8], to name: String) throws {
            try Folder.write(bytes, to: "\(self.folder)/Sources/\(name)")
            written.insert(name)
        }
        for name in try Folder.files(in: self.root + "/Sources") where !name.hasSuffix(".md") {
            // The layer, the target, and the path in it.
            let parts = name.split(separator: "/")
            let file = "\(parts.dropFirst().first ?? "")/\(parts[parts.count - 1])"
            guard unpatched.remove(file) != nil else {
                try write(try Folder.read("\(self.root)/Sources/\(name)"), to: name)
                continue
            }
            let text = try self.text("Sources/\(name)")
            try write(
                Array(try PatchedSource.apply(MutantTable.all, to: text, of: file).utf8),
                to: name
            )
            try write(
                Array(MutantTable.switchSource.utf8),
                to: "\(parts[0])/\(parts[1])/Mutation.swift"
            )
        }
        if let file = unpatched.min() {
            throw Folder.Failure(description: "\(file) is not part of bandera-sim")
        }
        for name in try Folder.files(in: self.folder + "/Sources") where !written.contains(name) {
            try Folder.remove("\(self.folder)/Sources/\(name)")
        }
    }

    /// Builds it, once for all mutants.
    ///
    /// Failed preconditions print their message, which release builds leave out: it tells what
    /// found the bug.
    func build() throws {
        let arguments = [
            "env", "BANDERA_TARGETS=bandera-sim", "SWIFT_EXEC=\(self.root)/cluster/lib/swiftc",
            // Mutants may well cause warnings.
            "SWIFT_EXEC_MANIFEST=swiftc", "BANDERA_OPTIMIZE=hot", "BANDERA_WARNINGS=",
            "swift", "build", "--build-system", "native", "-c", "release", "-debug-info-format",
            "none", "--product",
            "bandera-sim", "--package-path",
            self.folder, "-Xswiftc", "-assert-config", "-Xswiftc", "Debug",
        ]
        let log = self.folder + "/build.log"
        guard let child = Child(arguments, output: log) else {
            throw Folder.Failure(description: "there is no `swift` to build with")
        }
        guard child.wait(secondsMax: 3_600) == .exited(0) else {
            throw Folder.Failure(description: "the copy does not build: see \(log)")
        }
    }

    private func text(_ path: String) throws -> String {
        let bytes = try Folder.read("\(self.root)/\(path)")
        guard let text = String(validating: bytes, as: UTF8.self) else {
            throw Folder.Failure(description: "\(path) is not text in UTF-8")
        }
        return text
    }
}
