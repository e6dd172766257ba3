internal import Flags
internal import Glibc

/// The memory that a process uses, and the limit at which it ends.
package struct MemoryUse: Sendable, Equatable {
    package let usedBytes: Int
    package let limitBytes: Int

    package init(usedBytes: Int, limitBytes: Int) {
        self.usedBytes = usedBytes
        self.limitBytes = limitBytes
    }

    private var freeBytes: Int { self.limitBytes - self.usedBytes }

    /// Whether the node must reject growth; it goes on doing so until it has clearly more room.
    func isLow(wasLow: Bool) -> Bool {
        let onePercent = self.limitBytes / 100
        let room = max(
            onePercent * (100 - BudgetLimits.fullPercent),
            min(BudgetLimits.requestBytesMax, self.limitBytes / 2)
        )
        let relief =
            wasLow ? onePercent * (BudgetLimits.fullPercent - BudgetLimits.relievedPercent) : 0
        return self.freeBytes <= room + relief
    }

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
        let ofMachine = MemoryUse(usedBytes: resident, limitBytes: Self.residentLimitBytes)
        guard isKnown, let dataLimit = Int(exactly: limit.rlim_cur) else { return ofMachine }
        let ofData = MemoryUse(usedBytes: data - Self.retainedBytes(), limitBytes: dataLimit)
        return ofData.freeBytes < ofMachine.freeBytes ? ofData : ofMachine
    }

    /// The addresses that jemalloc keeps after it has returned their memory, and uses before it asks for more.
    private static func retainedBytes() -> Int {
        typealias Control =
            @convention(c) (
                UnsafePointer<CChar>, UnsafeMutablePointer<Int>?, UnsafeMutablePointer<Int>?,
                UnsafeMutablePointer<Int>?, Int
            ) -> Int32
        guard let symbol = unsafe dlsym(nil, "mallctl") else { return 0 }
        let control = unsafe unsafeBitCast(symbol, to: Control.self)
        var (epoch, bytes, size) = (1, 0, MemoryLayout<Int>.size)
        // Writing the epoch refreshes the statistics.
        _ = unsafe control("epoch", nil, nil, &epoch, size)
        return unsafe control("stats.retained", &bytes, &size, nil, 0) == 0 ? bytes : 0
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
