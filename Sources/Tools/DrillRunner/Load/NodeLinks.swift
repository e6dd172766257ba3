internal import BanderaClient
internal import BanderaTransport
internal import NIOCore

/// One connection to each node, opened again for as long as the drill runs.
///
/// MUST only be used on its event loop.
final class NodeLinks {
    private let endpoints: [Endpoint]
    private let dialer: LoadDialer
    private let eventLoop: any EventLoop
    private var links: [TransportConnection?]
    private var isStopped = false

    init(_ endpoints: [Endpoint], _ dialer: LoadDialer, on eventLoop: any EventLoop) {
        self.endpoints = endpoints
        self.dialer = dialer
        self.eventLoop = eventLoop
        self.links = Array(repeating: nil, count: endpoints.count)
        for index in endpoints.indices { self.dial(index) }
    }

    /// The connection to a node; `nil` while there is none.
    subscript(_ index: Int) -> TransportConnection? {
        self.links[index].flatMap { $0.isOpen ? $0 : nil }
    }

    func stop() {
        self.isStopped = true
        for link in self.links { link?.close() }
        self.links = self.links.map { _ in nil }
    }

    private func dial(_ index: Int) {
        guard !self.isStopped else { return }
        let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
        self.dialer.dial(self.endpoints[index]).whenComplete { result in
            guard case .success(let link) = result else { return bound.value.dialLater(index) }
            bound.value.connected(link, index)
        }
    }

    private func connected(_ link: TransportConnection, _ index: Int) {
        guard !self.isStopped else { return link.close() }
        self.links[index] = link
        let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
        link.closeFuture.whenComplete { _ in
            bound.value.links[index] = nil
            bound.value.dialLater(index)
        }
    }

    private func dialLater(_ index: Int) {
        guard !self.isStopped else { return }
        let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
        self.eventLoop.scheduleTask(in: .milliseconds(DrillRunLimits.redialMilliseconds)) {
            bound.value.dial(index)
        }
    }
}

@available(*, unavailable)
extension NodeLinks: Sendable {}
