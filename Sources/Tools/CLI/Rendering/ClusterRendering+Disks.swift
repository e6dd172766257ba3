internal import BanderaClientProtocol
internal import Flags

/// The disk use of nodes, by their IDs.
extension ClusterRendering {
    static func lines(_ disks: [UInt64: DiskUseResponse]) -> [String] {
        disks.sorted { $0.key < $1.key }.map { id, disk in
            "Disk of node \(id): log \(ByteSize(disk.logBytes)), record store "
                + "\(ByteSize(disk.recordsBytes)), \(ByteSize(disk.freeBytes)) free."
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
}
