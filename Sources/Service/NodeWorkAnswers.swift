package import BanderaClientProtocol
package import BanderaWire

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
        .node(.count(self))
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
