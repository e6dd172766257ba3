internal import BanderaClientProtocol
internal import Flags

/// The disk use of nodes, by their IDs.
extension ClusterRendering {
    static func lines(_ disks: [UInt64: DiskUseResponse]) -> [String] {
        disks.sorted { $0.key < $1.key }.map { id, disk in
            "Disk of node \(id): log \(self.size(disk.logBytes)), record store "
                + "\(self.size(disk.recordsBytes)), \(self.size(disk.freeBytes)) free."
        }
    }

    static func write(_ disks: [UInt64: DiskUseResponse], to json: inout JSONWriter) {
        json.name("disks")
        json.beginArray()
        for (id, disk) in disks.sorted(by: { $0.key < $1.key }) {
            json.beginObject()
            json.member("node", id)
            json.member("log_bytes", disk.logBytes)
            json.member("records_bytes", disk.recordsBytes)
            json.member("free_bytes", disk.freeBytes)
            json.endObject()
        }
        json.endArray()
    }

    private static func size(_ bytes: UInt64) -> String {
        let (shift, unit) = bytes < 1 << 30 ? (20, "MiB") : (30, "GiB")
        let tenths = ((bytes >> (shift - 10)) * 10 + 512) / 1_024
        return "\(tenths / 10).\(tenths % 10) \(unit)"
    }
}
