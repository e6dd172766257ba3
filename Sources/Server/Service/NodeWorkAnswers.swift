package import BanderaClientProtocol
package import BanderaWire
internal import Flags

extension AdministerRequest: ServedRequest {
    package func answer(
        in context: ServiceContext
    ) throws(Status) -> AnswerSource<AdministerResponse> { .node(.administer(self.command)) }
}

extension InjectRequest: ServedRequest {
    package func answer(in context: ServiceContext) throws(Status) -> AnswerSource<InjectResponse> {
        .node(.inject(self))
    }
}

extension StartBackupRequest: ServedRequest {
    package func answer(
        in context: ServiceContext
    ) throws(Status) -> AnswerSource<StartBackupResponse> { .node(.startBackup) }
}

extension ReadBackupRequest: ServedRequest {
    package func answer(
        in context: ServiceContext
    ) throws(Status) -> AnswerSource<ReadBackupResponse> { .node(.readBackup(self)) }
}

extension UsageReport: ServedRequest {
    package func answer(in context: ServiceContext) throws(Status) -> AnswerSource<UsageReceipt> {
        try self.check(from: context.caller)
        return .node(.count(self))
    }

    func check(from caller: Caller) throws(Status) {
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

extension StateHashRequest: ServedRequest {
    package func answer(
        in context: ServiceContext
    ) throws(Status) -> AnswerSource<StateHashResponse> {
        switch self {
        case .hold: .node(.holdRecords)
        case .digest(let revision): .node(.digestRecords(at: revision))
        }
    }
}
