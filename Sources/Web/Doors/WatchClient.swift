package import BanderaClientProtocol
package import BanderaWire
package import Service

/// The receiver of a watch's frames, in the protocol of its door.
package protocol WatchClient: AnyObject {
    var call: any ServiceCall { get }
    /// Whether the client reports its progress; otherwise a frame counts as processed when it is taken.
    var acknowledges: Bool { get }

    /// The client by its headers and its connection, if its request does not name it.
    var identity: SubscriberIdentity { get }
    /// Throws if the client cannot receive frames.
    func prepare() throws(Status)
    /// The host has added the watch.
    func watchOpened()
    /// The host has removed the watch.
    func watchEnded()
    /// Sends a frame; `false` if the client cannot take it now.
    func take(_ frame: WatchFrame, isForPeople: Bool) -> Bool
    /// Sends a heartbeat if the watch was quiet, to detect a lost connection and keep proxies open.
    func keepAlive()
}

extension WatchClient {
    package func prepare() throws(Status) {}
    package func watchOpened() {}
    package func watchEnded() {}
    package func keepAlive() {}
}
