internal import FoundationEssentials
internal import Ledger
internal import Logging

/// The memory and CPU limits of the process's control groups, and the sizes that follow from them.
package struct ContainerLimits: Sendable, Equatable {
    private static let cacheBytesMin = 2 << 20
    private static let cacheBytesMax = 64 << 20
    private static let clientThreadsMax = 8
    /// Version 1 of control groups writes "no limit" as a number near 2^63.
    private static let memoryBytesMax = 1 << 60

    /// The limits at the start of this process.
    static let current = ContainerLimits { path in
        FileManager.default.contents(atPath: path).map { String(decoding: $0, as: UTF8.self) }
    }

    /// `nil` without a limit.
    package private(set) var memoryBytes: Int?
    /// The CPU quota in thousandths of a processor; `nil` without one.
    package private(set) var millicores: Int?

    /// Finds the lowest limits of the process's groups and their parents, in version 1 or 2.
    ///
    /// - Parameter read: returns the text of a file, or `nil` if it does not exist.
    package init(read: (String) -> String?) {
        func numbers(_ path: String) -> [Int?] {
            (read(path) ?? "").split(whereSeparator: \.isWhitespace).map { Int($0) }
        }
        var memory = [Int?]()
        var quotas = [Int]()
        for folder in Self.folders(read) {
            for name in ["memory.max", "memory.high", "memory.limit_in_bytes"] {
                memory += numbers("\(folder)/\(name)")
            }
            let quota = ["cpu.max", "cpu.cfs_quota_us", "cpu.cfs_period_us"].flatMap {
                numbers("\(folder)/\($0)")
            }
            if quota.count == 2, let time = quota[0], let period = quota[1],
                (1...Int.max / 1_000).contains(time), period > 0
            {
                quotas.append(time * 1_000 / period)
            }
        }
        self.memoryBytes = memory.compactMap(\.self).filter { $0 < Self.memoryBytesMax }.min()
        self.millicores = quotas.min()
    }

    /// The folders of the process's groups and of their visible parents.
    private static func folders(_ read: (String) -> String?) -> [String] {
        let groups = (read("/proc/self/cgroup") ?? "").split(separator: "\n").map {
            $0.split(separator: ":", maxSplits: 2, omittingEmptySubsequences: false)
        }
        var folders: [String] = []
        for line in (read("/proc/self/mountinfo") ?? "").split(separator: "\n") {
            let fields = line.split(separator: " ")
            guard fields.count >= 10, let options = fields.last?.split(separator: ",") else {
                continue
            }
            let type = fields[fields.count - 3]
            for group in groups where group.count == 3 {
                let controller = group[1].split(separator: ",").first
                guard
                    controller.map({ type == "cgroup" && options.contains($0) })
                        ?? (type == "cgroup2")
                else { continue }
                // A container sees its own group as the root of the mount.
                let root = fields[3].split(separator: "/")
                let path = group[2].split(separator: "/")
                let below = path.starts(with: root) ? Array(path.dropFirst(root.count)) : []
                for depth in 0...below.count {
                    folders.append(
                        ([fields[4]] + Array(below.prefix(depth))).joined(separator: "/")
                    )
                }
            }
        }
        return folders
    }

    /// The default of `client_threads`: half of the quota, which leaves the rest to consensus and disk.
    package var clientThreads: Int {
        min(max((self.millicores ?? 0) / 2_000, 1), Self.clientThreadsMax)
    }

    /// The size of the log's cache, of the recent changes for watches, and of each page cache of the record store.
    package var cacheBytes: Int {
        min(max((self.memoryBytes ?? .max) / 32, Self.cacheBytesMin), Self.cacheBytesMax)
    }

    var ledgerLimits: LedgerLimits {
        var limits = LedgerLimits()
        limits.cacheBytesMax = self.cacheBytes
        return limits
    }

    /// Logs the limits, and the sizes that the node uses.
    func log(clientThreads: Int, to logger: Logger) {
        let memory = self.memoryBytes.map { "\($0 >> 20) MiB" } ?? "none"
        let processors = self.millicores.map { "\($0)m" } ?? "none"
        logger.notice(
            "resource limits",
            metadata: [
                "memory_limit": "\(memory)", "cpu_limit": "\(processors)",
                "client_threads": "\(clientThreads)", "cache": "\(self.cacheBytes >> 20) MiB",
            ]
        )
    }
}
