package import BanderaClientProtocol

/// Where a hub's events go: the connections of a client loop, or a simulated client.
package protocol WatchSink<Frame> {
    /// An event in the form in which it is written to any number of watchers.
    associatedtype Frame

    /// Encodes a message, once for all who get it.
    mutating func prepare(_ message: WatchMessage) -> Frame
    /// Whether the watcher took it; `false` when its credit or its connection's room is used up,
    /// and then nothing was sent.
    mutating func deliver(_ frame: Frame, to slot: WatcherSlot) -> Bool

    /// Notes whether a watch of values waits for evaluations, which may bring it a change.
    func evaluates(_ isEvaluating: Bool, for slot: WatcherSlot)

    /// The number of other forms, such as JSON, that `deliver` has converted the frame to.
    func conversionCount(of frame: Frame) -> Int
}

extension WatchSink {
    package func evaluates(_ isEvaluating: Bool, for slot: WatcherSlot) {}

    package func conversionCount(of frame: Frame) -> Int { 0 }
}
