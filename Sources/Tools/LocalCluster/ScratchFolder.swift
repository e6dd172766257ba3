internal import FoundationEssentials
internal import Glibc

/// A folder of its own that is gone when this process ends, or earlier.
package struct ScratchFolder: Sendable {
    package let path: String

    /// Makes the folder.
    package init(under parent: String) throws(LocalClusterError) {
        let suffix = String(UInt64.random(in: .min ... .max), radix: 36)
        self.path = "\(parent)/bandera-\(getpid())-\(suffix)"
        try Self.make(self.path)
        ProcessReaper.shared.add(folder: self.path)
    }

    /// Removes the folders of processes that were killed before they could.
    package static func removeAbandoned(under parent: String) {
        let files = FileManager.default
        for name in (try? files.contentsOfDirectory(atPath: parent)) ?? [] {
            let words = name.split(separator: "-")
            guard words.count == 3, words[0] == "bandera", let process = pid_t(words[1]),
                kill(process, 0) != 0, errno == ESRCH
            else { continue }
            // Somebody else's stays.
            try? files.removeItem(atPath: "\(parent)/\(name)")
        }
    }

    /// Removes it and everything in it.
    package func remove() { ProcessReaper.shared.remove(folder: self.path) }

    /// Makes a folder and those above it; nothing happens when it is there.
    package static func make(_ path: String) throws(LocalClusterError) {
        do {
            try FileManager.default.createDirectory(
                atPath: path,
                withIntermediateDirectories: true
            )
        } catch {
            let cause = (error as? CocoaError)?.underlying as? POSIXError
            let reason = cause.map { ChildProcess.text($0.code.rawValue) } ?? "\(error)"
            throw LocalClusterError(.file, "cannot make the folder \(path): \(reason)")
        }
    }
}
