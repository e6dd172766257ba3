internal import BanderaClientProtocol
package import BanderaWire
internal import Flags
package import Service

extension UsageReport {
    /// Refuses a report that its sender may not make.
    package func check(from caller: Caller) throws(Status) {
        let isOfOneUser = self.observations.isEmpty && self.units.count <= 1 && self.json == nil
        guard isOfOneUser || caller.authority.role != .clientSDK else {
            throw Status(
                code: .permissionDenied,
                message: "a client_sdk token reports one user at a time: use a server_sdk token"
            )
        }
        for (index, unit) in self.units.enumerated() {
            for event in unit.events + unit.counts { try event.checkMetadata(ofUnit: index) }
        }
    }
}

extension UnitEvent {
    fileprivate func checkMetadata(ofUnit index: Int) throws(Status) {
        guard let metadata = self.metadata else { return }
        var json = JSONWriter()
        json.value(metadata)
        guard case .object = metadata, json.bytes.count <= RawEvent.metadataBytesMax else {
            throw Status(
                code: .invalidArgument,
                message:
                    "the metadata of the event \(self.name) of unit \(index) must be an object "
                    + "of at most \(RawEvent.metadataBytesMax) bytes"
            )
        }
    }
}
