internal import BanderaClientProtocol
internal import Glibc
internal import Service

/// Metrics from the operating system. Reading them can block.
extension PrometheusText {
    mutating func addDisk(of folder: String) {
        let use = DiskUseResponse(measuring: folder)
        self.add("bandera_log_bytes", "Size of the log's files.", Double(use.logBytes))
        self.add(
            "bandera_record_store_bytes",
            "Size of the record store.",
            Double(use.recordsBytes)
        )
        var disk = statvfs()
        guard unsafe statvfs(folder, &disk) == 0 else { return }
        let block = Double(disk.f_frsize)
        self.add(
            "bandera_disk_size_bytes",
            "Size of the file system of the data folder.",
            Double(disk.f_blocks) * block
        )
        self.add(
            "bandera_disk_available_bytes",
            "Space that the node can still use.",
            Double(disk.f_bavail) * block
        )
    }

    package mutating func addProcess() {
        self.add("process_cpu_seconds_total", "User and system CPU time.", Double(clock()) / 1e6)
        self.add(
            "process_resident_memory_bytes",
            "Resident memory.",
            MemoryUse.processBytes().map { Double($0.resident) }
        )
        self.add(
            "bandera_memory_limit_bytes",
            "Memory limit of the container, or else the memory of the machine.",
            Double(MemoryUse.residentLimitBytes)
        )
        self.add("process_max_fds", "Limit of open file descriptors.", Double(getdtablesize()))
        // Since Linux 6.2, the size is the count. Listing the folder takes a step per connection.
        var folder = stat()
        let isKnown = unsafe stat("/proc/self/fd", &folder) == 0 && folder.st_size > 0
        self.add(
            "process_open_fds",
            "Open file descriptors.",
            isKnown ? Double(folder.st_size) : nil
        )
    }
}
