import Glibc
import LocalCluster

/// Host names that exist for the programs of one test only.
struct PrivateHosts {
    /// Whether this process may replace a file for its children.
    static var isPermitted: Bool { getuid() == 0 }

    /// Put before a program and its arguments.
    let wrapper: [String]
    private let folder: ScratchFolder

    /// Takes lines of `/etc/hosts`.
    init(_ lines: String) throws {
        self.folder = try ScratchFolder(under: "/tmp")
        let path = "\(self.folder.path)/hosts"
        try TextFile.write("127.0.0.1 localhost\n\(lines)\n", to: path)
        let script = "mount --bind \"$0\" /etc/hosts && exec \"$@\""
        self.wrapper = ["/usr/bin/unshare", "--mount", "/bin/sh", "-c", script, path]
    }

    func remove() { self.folder.remove() }
}
