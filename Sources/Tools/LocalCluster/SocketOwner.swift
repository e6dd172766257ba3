internal import FoundationEssentials
internal import Glibc

/// Finds whose end of a loopback connection is whose, from `/proc`.
enum SocketOwner {
    /// Which of the processes has the socket that connects `localPort` to `remotePort`.
    static func find(
        localPort: Int,
        remotePort: Int,
        among processes: [UInt64: Int32]
    ) -> UInt64? {
        guard let inode = self.inode(localPort: localPort, remotePort: remotePort) else {
            return nil
        }
        let link = "socket:[\(inode)]"
        let files = FileManager.default
        return processes.first { (_, process) in
            let folder = "/proc/\(process)/fd"
            let names = (try? files.contentsOfDirectory(atPath: folder)) ?? []
            return names.contains { name in
                (try? files.destinationOfSymbolicLink(atPath: "\(folder)/\(name)")) == link
            }
        }?.key
    }

    /// The inode of a socket, as proc(5) lists it for `/proc/net/tcp`.
    ///
    /// The table can have thousands of closed sockets, and all links wait meanwhile, so only one row is parsed.
    private static func inode(localPort: Int, remotePort: Int) -> Substring? {
        let ends = "\(self.address(localPort)) \(self.address(remotePort)) "
        let row: String? = unsafe (self.read("/proc/net/tcp") + [0]).withUnsafeBufferPointer {
            guard let table = $0.baseAddress, let start = unsafe strstr(table, ends) else {
                return nil
            }
            let rest = unsafe UnsafeRawBufferPointer(start: start, count: Int(strcspn(start, "\n")))
            return unsafe String(decoding: rest, as: UTF8.self)
        }
        return row?.split(separator: " ").dropFirst(8).first
    }

    /// A port of 127.0.0.1, as the table has it on a little-endian machine.
    private static func address(_ port: Int) -> String {
        "0100007F:" + String(port | 1 << 16, radix: 16, uppercase: true).dropFirst()
    }

    /// Reads to the end: the kernel gives a page at a time, which `Data` takes for the whole file.
    private static func read(_ path: String) -> [CChar] {
        let descriptor = unsafe open(path, O_RDONLY)
        guard descriptor >= 0 else { return [] }
        defer { close(descriptor) }
        var text: [CChar] = []
        var page = [CChar](repeating: 0, count: 64 << 10)
        while true {
            let count = unsafe Glibc.read(descriptor, &page, page.count)
            guard count > 0 else { return text }
            text += page[..<count]
        }
    }
}
