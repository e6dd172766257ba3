internal import FoundationEssentials
internal import Glibc

/// What a process has used.
package struct ProcessUsage: Sendable, Hashable {
    /// Processor time in user and kernel mode since its start.
    package let processorMicroseconds: UInt64
    /// Memory that is resident now.
    package let residentBytes: UInt64

    /// Reads the usage of `pid`; `nil` when there is no such process.
    package static func read(pid: Int32) -> ProcessUsage? {
        // The process's clock, because /proc counts in ticks of 10 ms.
        var clock = clockid_t()
        var time = timespec()
        guard unsafe clock_getcpuclockid(pid, &clock) == 0, unsafe clock_gettime(clock, &time) == 0,
            let pages = Self.text("/proc/\(pid)/statm")?.split(separator: " "), pages.count > 1,
            let resident = UInt64(pages[1])
        else { return nil }
        return ProcessUsage(
            processorMicroseconds: UInt64(time.tv_sec * 1_000_000 + time.tv_nsec / 1_000),
            residentBytes: resident * UInt64(max(1, sysconf(Int32(_SC_PAGESIZE))))
        )
    }

    private static func text(_ path: String) -> String? {
        guard let bytes = try? Data(contentsOf: URL(filePath: path)) else { return nil }
        return String(decoding: bytes, as: UTF8.self)
    }
}
