/// The code of an error for programs; a later release can send others.
///
/// Letter case has no meaning: JSON has lower case, gRPC upper case, and the binary protocol the spelling below.
/// The manual's page of errors is generated from this file.
package struct ErrorReason: Hashable, Sendable {
    /// The error has only its `StatusCode`.
    package static let unspecified = Self(rawValue: "")

    package let rawValue: String

    package init(rawValue: String) { self.rawValue = rawValue }

    package static func == (lhs: Self, rhs: Self) -> Bool {
        lhs.rawValue.lowercased() == rhs.rawValue.lowercased()
    }

    package func hash(into hasher: inout Hasher) { hasher.combine(self.rawValue.lowercased()) }
}

extension ErrorReason {
    // MARK: Requests

    /// The request is not valid.
    package static let invalid = Self(rawValue: "invalid")
    /// A file is not valid.
    package static let invalidFile = Self(rawValue: "INVALID_FILE")
    /// A file would undo a rollback, or changes that were made after its export.
    package static let fileConflict = Self(rawValue: "FILE_CONFLICT")
    /// A gRPC message cannot be read.
    package static let malformedMessage = Self(rawValue: "MALFORMED_MESSAGE")
    /// The request uses a compression that the node does not read.
    package static let unsupportedEncoding = Self(rawValue: "UNSUPPORTED_ENCODING")
    /// The path does not take this HTTP method.
    package static let methodNotAllowed = Self(rawValue: "METHOD_NOT_ALLOWED")
    /// The headers exceed their limit.
    package static let headersTooLarge = Self(rawValue: "HEADERS_TOO_LARGE")
    /// The request exceeds its size limit.
    package static let bodyTooLarge = Self(rawValue: "BODY_TOO_LARGE")
    /// The write exceeds the size of a log entry.
    package static let tooLarge = Self(rawValue: "TOO_LARGE")
    /// The response exceeds the size that the client accepts.
    package static let responseTooLarge = Self(rawValue: "RESPONSE_TOO_LARGE")
    /// The request did not arrive in time.
    package static let requestTimeout = Self(rawValue: "REQUEST_TIMEOUT")
    /// Another node has the stream; repeat the request on a new connection.
    package static let misdirected = Self(rawValue: "MISDIRECTED")
    /// The idempotency key was used for another request.
    package static let idempotencyKeyReused = Self(rawValue: "IDEMPOTENCY_KEY_REUSED")
    /// The node failed unexpectedly.
    package static let `internal` = Self(rawValue: "INTERNAL")

    // MARK: Access

    /// The caller lacks a permission.
    package static let permissionDenied = Self(rawValue: "permission_denied")
    /// The token is unknown, revoked or expired.
    package static let tokenRefused = Self(rawValue: "TOKEN_REFUSED")
    /// The URL has expired, or its token was revoked.
    package static let ticketRefused = Self(rawValue: "TICKET_REFUSED")
    /// The method needs a token of the organization, not one of an operator.
    package static let tokenOfOrganizationNeeded = Self(rawValue: "TOKEN_OF_ORGANIZATION_NEEDED")
    /// The URL contains a token; send it in a header.
    package static let secretInAddress = Self(rawValue: "SECRET_IN_ADDRESS")
    /// The context lacks a valid signature.
    package static let contextSignature = Self(rawValue: "CONTEXT_SIGNATURE")
    /// The client certificate has expired.
    package static let certificateExpired = Self(rawValue: "CERTIFICATE_EXPIRED")
    /// The client certificate was revoked.
    package static let certificateRevoked = Self(rawValue: "CERTIFICATE_REVOKED")
    /// The node no longer trusts the authority of the client certificate.
    package static let certificateUntrusted = Self(rawValue: "CERTIFICATE_UNTRUSTED")
    /// The request would revoke the caller's certificate, and needs a confirmation.
    package static let ownCertificate = Self(rawValue: "OWN_CERTIFICATE")
    /// A form of the panel was sent from another site.
    package static let foreignForm = Self(rawValue: "FOREIGN_FORM")

    // MARK: State

    /// The object does not exist.
    package static let notFound = Self(rawValue: "not_found")
    /// An object with this name exists.
    package static let alreadyExists = Self(rawValue: "already_exists")
    /// The object has changed after the revision or plan that the request names.
    package static let stale = Self(rawValue: "stale")
    /// The object's state does not allow the change, or the change needs approval.
    package static let illegalTransition = Self(rawValue: "illegal_transition")
    /// The change exceeds a fixed limit.
    package static let limitExceeded = Self(rawValue: "limit_exceeded")
    /// The organization has used up a quota.
    package static let quotaExceeded = Self(rawValue: "quota_exceeded")
    /// The write session has ended; open another one.
    package static let sessionExpired = Self(rawValue: "session_expired")
    /// The write session has already had a later write.
    package static let sequenceTooOld = Self(rawValue: "sequence_too_old")
    /// The request needs a newer release on all nodes, and then `bandera cluster finalize-upgrade`.
    package static let formatLevel = Self(rawValue: "FORMAT_LEVEL")
    /// The history of that time was pruned.
    package static let pruned = Self(rawValue: "PRUNED")
    /// The revision was lost in a recovery or restore.
    package static let revisionLost = Self(rawValue: "REVISION_LOST")
    /// The node has recorded more than the revision to compare.
    package static let passed = Self(rawValue: "PASSED")
    /// The release can no longer reach the awaited state.
    package static let unreachable = Self(rawValue: "UNREACHABLE")
    /// The release did not reach the awaited state in time.
    package static let timedOut = Self(rawValue: "TIMED_OUT")

    // MARK: Availability

    /// The cluster has no leader; nothing was written.
    package static let noLeader = Self(rawValue: "NO_LEADER")
    /// The node lost the leadership; nothing was written.
    package static let notLeader = Self(rawValue: "NOT_LEADER")
    /// The leader failed before it responded; the change may have been made.
    package static let outcomeUnknown = Self(rawValue: "OUTCOME_UNKNOWN")
    /// Too many calls are waiting; try again later, or at another node.
    package static let overloaded = Self(rawValue: "OVERLOADED")
    /// The node is stopping; use another one.
    package static let shuttingDown = Self(rawValue: "SHUTTING_DOWN")
    /// The node is closing the connection, and did not start the call.
    package static let goaway = Self(rawValue: "GOAWAY")
    /// The node is cut off from the cluster or behind it.
    package static let nodeBehind = Self(rawValue: "NODE_BEHIND")
    /// The node has stopped taking part in the cluster.
    package static let nodeHalted = Self(rawValue: "NODE_HALTED")
    /// The node's clock is ahead of the leader's.
    package static let clockAhead = Self(rawValue: "CLOCK_AHEAD")
    /// The node is replacing its record store, or stopping.
    package static let recordsClosed = Self(rawValue: "RECORDS_CLOSED")
    /// The event engine did not answer.
    package static let engineFailed = Self(rawValue: "ENGINE_FAILED")
    /// The relay does not serve this method, token or environment; ask a node.
    package static let notRelayed = Self(rawValue: "NOT_RELAYED")
    /// The relay cannot reach the cluster.
    package static let noUpstream = Self(rawValue: "NO_UPSTREAM")

    // MARK: Members and leadership

    /// Another change of the cluster is running.
    package static let changeInProgress = Self(rawValue: "CHANGE_IN_PROGRESS")
    /// The node's ID, name or addresses are not valid.
    package static let invalidMember = Self(rawValue: "INVALID_MEMBER")
    /// The cluster has no node with this ID.
    package static let unknownNode = Self(rawValue: "UNKNOWN_NODE")
    /// A node with this ID has another name or address.
    package static let nodeExists = Self(rawValue: "NODE_EXISTS")
    /// Another node has this name or address.
    package static let duplicate = Self(rawValue: "DUPLICATE")
    /// The node was removed, and its ID cannot be used again.
    package static let nodeRetired = Self(rawValue: "NODE_RETIRED")
    /// A node cannot replace itself.
    package static let sameNode = Self(rawValue: "SAME_NODE")
    /// Only a learner can replace a node.
    package static let notALearner = Self(rawValue: "NOT_A_LEARNER")
    /// Only a voter can lead.
    package static let notAVoter = Self(rawValue: "NOT_A_VOTER")
    /// The learner lacks too many entries to become a voter.
    package static let notCaughtUp = Self(rawValue: "NOT_CAUGHT_UP")
    /// The node runs a release that lacks the cluster's format level.
    package static let olderBuild = Self(rawValue: "OLDER_BUILD")
    /// The last voter cannot be removed.
    package static let lastVoter = Self(rawValue: "LAST_VOTER")
    /// Several voters cannot change at once.
    package static let severalVoters = Self(rawValue: "SEVERAL_VOTERS")
    /// Too few voters would be reachable before or after the change.
    package static let quorumAtRisk = Self(rawValue: "QUORUM_AT_RISK")
    /// The cluster has as many members as it can have.
    package static let tooManyMembers = Self(rawValue: "TOO_MANY_MEMBERS")
    /// The cluster cannot remember more removed nodes.
    package static let tooManyRetired = Self(rawValue: "TOO_MANY_RETIRED")
    /// The names and addresses of all members are too long.
    package static let directoryTooLarge = Self(rawValue: "DIRECTORY_TOO_LARGE")
    /// No other voter can take over the leadership.
    package static let noSuccessor = Self(rawValue: "NO_SUCCESSOR")
    /// The new leader does not respond.
    package static let nodeSilent = Self(rawValue: "NODE_SILENT")
    /// The disk of the new leader is full.
    package static let diskFull = Self(rawValue: "DISK_FULL")
    /// The new leader does not reach all voters.
    package static let linkBroken = Self(rawValue: "LINK_BROKEN")
    /// The node did not take over the leadership in time.
    package static let transferFailed = Self(rawValue: "TRANSFER_FAILED")
}
