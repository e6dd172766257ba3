internal import BanderaTLS
internal import NIOCore
internal import Synchronization

/// Cuts connections without closing them, as a network does that loses every packet, and mends them.
///
/// What is sent meanwhile arrives after that, as after retransmission. For rehearsed failures; can be
/// used from any thread.
package final class LinkSwitch: Sendable {
    private struct State {
        var isCut = false
        var gates: [ObjectIdentifier: NIOLoopBound<LinkGate>] = [:]
    }

    private let state = Mutex(State())

    package init() {}

    /// Cuts the connections or mends them.
    package func set(isCut: Bool) {
        let gates = self.state.withLock { state in
            state.isCut = isCut
            return state.gates.values.map(\.self)
        }
        for gate in gates { gate.eventLoop.execute { gate.value.set(isHeld: isCut) } }
    }

    /// Adds a connection; says whether it begins cut.
    fileprivate func add(_ gate: NIOLoopBound<LinkGate>) -> Bool {
        self.state.withLock { state in
            state.gates[ObjectIdentifier(gate.value)] = gate
            return state.isCut
        }
    }

    fileprivate func remove(_ gate: LinkGate) {
        self.state.withLock { state in state.gates[ObjectIdentifier(gate)] = nil }
    }
}

/// The handler next to the socket that holds what passes while its switch is off.
final class LinkGate: ChannelDuplexHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundIn = ByteBuffer

    private let owner: LinkSwitch
    private let security: TLSHandler
    private var isHeld = false
    private var received: [NIOAny] = []
    private var sent: [(NIOAny, EventLoopPromise<Void>?)] = []
    private var context: ChannelHandlerContext?

    init(_ owner: LinkSwitch, before security: TLSHandler) {
        self.owner = owner
        self.security = security
    }

    func handlerAdded(context: ChannelHandlerContext) {
        self.context = context
        self.isHeld = self.owner.add(NIOLoopBound(self, eventLoop: context.eventLoop))
        self.security.mayPassHandlers = !self.isHeld
    }

    func handlerRemoved(context: ChannelHandlerContext) {
        self.context = nil
        self.owner.remove(self)
        for (_, promise) in self.sent { promise?.fail(ChannelError.ioOnClosedChannel) }
        self.sent = []
        self.received = []
    }

    func set(isHeld: Bool) {
        guard isHeld != self.isHeld, let context = self.context else { return }
        self.isHeld = isHeld
        self.security.mayPassHandlers = !isHeld
        guard !isHeld else { return }
        let (received, sent) = (self.received, self.sent)
        (self.received, self.sent) = ([], [])
        for (data, promise) in sent { context.write(data, promise: promise) }
        context.flush()
        for data in received { context.fireChannelRead(data) }
        if !received.isEmpty { context.fireChannelReadComplete() }
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        if self.isHeld { self.received.append(data) } else { context.fireChannelRead(data) }
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        if !self.isHeld { context.fireChannelReadComplete() }
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        if self.isHeld {
            self.sent.append((data, promise))
        } else {
            context.write(data, promise: promise)
        }
    }

    func flush(context: ChannelHandlerContext) {
        if !self.isHeld { context.flush() }
    }
}

@available(*, unavailable)
extension LinkGate: Sendable {}
