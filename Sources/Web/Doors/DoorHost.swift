package import BanderaClientProtocol
package import BanderaValues
package import BanderaWire
package import FlagStore
package import NIOCore
package import Service

/// The process behind a door, on one event loop.
///
/// A door translates between one protocol and the methods of the service. The host authenticates,
/// authorizes, counts and answers every call in the same way. MUST only be used on its event loop.
package protocol DoorHost: AnyObject {
    var eventLoop: any EventLoop { get }
    /// Runs the tasks of a door.
    var runtime: any Runtime { get }
    /// The replicated state, as of the last `collect()`.
    @_borrowed var store: FlagStore { get }
    /// The cluster's time.
    var now: Timestamp { get }

    /// Whether `store` may be old: the host is behind, or cannot tell yet.
    var isStale: Bool { get }

    /// Brings `store` up to date; called before each request.
    func collect()
    /// Throws if the host is cut off from the cluster or behind it.
    func checkCurrent() throws(Status)

    /// The error for an environment that `store` lacks.
    func refusal(ofUnknown environment: EnvironmentID) -> Status

    /// Whether the host has just started or was frozen, or lacks the call's token, which may be new.
    func needsCatchUp(for call: any ServiceCall) -> Bool
    /// Runs `proceed` when the host has all acknowledged writes, or cannot get them; never for an abandoned call.
    func catchUp(for call: any ServiceCall, then proceed: @escaping () -> Void)
    /// Authenticates a call.
    func caller(of call: any ServiceCall) throws(Status) -> Caller
    /// Checks the permission for a method without calling it.
    func authorize(_ asked: MethodCall, by caller: Caller) throws(Status)
    /// Records in the audit log that a door rejected a caller before `dispatch`.
    func countUnauthenticated(method: String)
    /// Counts a write that is refused before it is submitted; `dispatch` does so once it has read the request.
    func countRefusedWrite(_ status: Status)

    /// Authenticates a call, reads its request, checks the permission, and answers.
    ///
    /// - Parameters:
    ///   - name: the method's name in the audit log, until the request is read.
    ///   - read: reads the request, and packs it as it goes into the log if it is a write.
    ///   - watch: opens a watch with the door's own kind of `WatchClient`.
    func dispatch(
        _ call: any ServiceCall,
        method name: String,
        read: (Caller) throws(Status) -> (asked: MethodCall, packed: [UInt8]),
        watch: (WatchRequest) throws(Status) -> Void
    )
    /// Stops all work for a call, and ends its watch.
    func abandon(_ call: any ServiceCall)

    /// Opens a watch that `dispatch` has authorized.
    func watch(_ client: any WatchClient, _ request: WatchRequest) throws(Status)
    /// Continues the watch of a call whose client takes frames again.
    func resumeWatch(of call: any ServiceCall)
    /// Records the progress of a client; `false` if the call has no open watch.
    func acknowledge(_ progress: WatchAcknowledgement, of call: any ServiceCall) -> Bool
    /// Takes an acknowledgement to its stream, on whichever server; `finish` gets the failure, if any.
    func deliver(_ acknowledgement: StreamAcknowledgement, then finish: @escaping (Status?) -> Void)
}

extension DoorHost {
    /// Throws if the host is cut off from the cluster or behind it, and counts the refusal of a write.
    package func checkCurrent(isWrite: @autoclosure () -> Bool) throws(Status) {
        do {
            try self.checkCurrent()
        } catch {
            if isWrite() { self.countRefusedWrite(error) }
            throw error
        }
    }

    /// Dispatches a call that is never a watch.
    package func dispatch(
        _ call: any ServiceCall,
        method name: String,
        read: (Caller) throws(Status) -> (asked: MethodCall, packed: [UInt8])
    ) {
        self.dispatch(call, method: name, read: read) { _ throws(Status) in
            preconditionFailure("\(name) opens no watches")
        }
    }
}

/// A call whose deadline is the door's, not the client's, so that the host can extend it.
package protocol HoldableCall: ServiceCall {
    /// Whether the client still waits.
    var isOpen: Bool { get }
    /// Allows the answer to take longer by `time`.
    func hold(for time: TimeAmount)
}
