internal import BanderaWire
internal import NIOCore
internal import Replica
internal import Service

/// A request that the consensus loop has not answered yet.
///
/// As the `userState` of a call, it is withdrawn when the call is abandoned.
final class PendingCall {
    /// The name of a request in the log of slow operations.
    enum Operation: String {
        case write
        case status
        case routedEvaluation = "routed_evaluation"
        case clusterChange = "cluster_change"
        case linearizableRead = "linearizable_read"
    }

    /// The receiver of the answer.
    enum Completion {
        /// Gets a failure with the code `cancelled` if the request is withdrawn.
        case reply((Reply.Result) -> Void)
        case nodes((NodesReport) -> Void)
    }

    let id: CallID
    let operation: Operation
    /// `nil` for the node's own work.
    let call: (any ServiceCall)?
    let completion: Completion
    let startedAt = NIODeadline.now()

    init(
        _ id: CallID,
        _ operation: Operation,
        for call: (any ServiceCall)?,
        _ completion: Completion
    ) {
        self.id = id
        self.operation = operation
        self.call = call
        self.completion = completion
    }
}

extension Reply.Result {
    /// The error of a reply that is not the expected result.
    var failure: Status {
        guard case .failed(let status) = self else {
            preconditionFailure("a request was answered with \(self)")
        }
        return status
    }
}
