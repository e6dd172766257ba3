internal import Glibc

/// The memory that a process uses, and the limit at which it ends.
package struct MemoryUse: Sendable, Equatable {
    package let usedBytes: Int
    package let limitBytes: Int

    package init(usedBytes: Int, limitBytes: Int) {
        self.usedBytes = usedBytes
        self.limitBytes = limitBytes
    }

    var percent: Int { self.usedBytes / max(1, self.limitBytes / 100) }

    /// The limit of resident memory: that of the container, or else the machine's.
    static var residentLimitBytes: Int {
        let machine = sysconf(Int32(_SC_PHYS_PAGES)) * Int(getpagesize())
        return min(ContainerLimits.current.memoryBytes ?? machine, machine)
    }

    /// The resident memory of this process, or its data segment if that is nearer to its `RLIMIT_DATA`.
    static func ofProcess() -> MemoryUse? {
        guard let (resident, data) = Self.processBytes() else { return nil }
        var limit = rlimit()
        let isKnown = unsafe getrlimit(__rlimit_resource_t(RLIMIT_DATA.rawValue), &limit) == 0
        return [
            MemoryUse(usedBytes: resident, limitBytes: Self.residentLimitBytes),
            MemoryUse(usedBytes: data, limitBytes: isKnown ? Int(clamping: limit.rlim_cur) : .max),
        ].max { $0.percent < $1.percent }
    }

    /// The sizes from `/proc/self/statm`.
    static func processBytes() -> (resident: Int, data: Int)? {
        let file = unsafe open("/proc/self/statm", O_RDONLY | O_CLOEXEC)
        guard file >= 0 else { return nil }
        defer { close(file) }
        var bytes = [UInt8](repeating: 0, count: 128)
        let count = unsafe read(file, &bytes, bytes.count)
        let pages = String(decoding: bytes.prefix(max(0, count)), as: UTF8.self)
            .split(separator: " ").compactMap { Int($0) }
        guard pages.count > 5 else { return nil }
        return (pages[1] * Int(getpagesize()), pages[5] * Int(getpagesize()))
    }
}
