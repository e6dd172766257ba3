internal import BanderaTLS
internal import NIOCore
internal import Synchronization

/// Cuts, delays or stalls connections without closing them, as a network does.
///
/// What is sent during a cut arrives after it, as after retransmission. For rehearsed failures and simulated
/// distance; can be used from any thread.
package final class LinkSwitch: Sendable {
    private struct State {
        var conditions: LinkConditions
        var gates: [ObjectIdentifier: NIOLoopBound<LinkGate>] = [:]
    }

    private let state: Mutex<State>

    package init(_ conditions: LinkConditions = LinkConditions()) {
        self.state = Mutex(State(conditions: conditions))
    }

    /// Changes the conditions of all its connections.
    package func set(_ conditions: LinkConditions) {
        let gates = self.state.withLock { state in
            state.conditions = conditions
            return state.gates.values.map(\.self)
        }
        for gate in gates { gate.eventLoop.execute { gate.value.set(conditions) } }
    }

    /// Adds a connection; returns the conditions with which it begins.
    fileprivate func add(_ gate: NIOLoopBound<LinkGate>) -> LinkConditions {
        self.state.withLock { state in
            state.gates[ObjectIdentifier(gate.value)] = gate
            return state.conditions
        }
    }

    fileprivate func remove(_ gate: LinkGate) {
        self.state.withLock { state in state.gates[ObjectIdentifier(gate)] = nil }
    }
}

/// The handler next to the socket that holds what passes, both ways and in order, for as long as its switch says.
///
/// The end of a connection is not delayed: it takes along what is under way.
final class LinkGate: ChannelDuplexHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundIn = ByteBuffer

    private struct Packet {
        let data: NIOAny
        let promise: EventLoopPromise<Void>?
        let arrival: NIODeadline
    }

    private let owner: LinkSwitch
    private let security: TLSHandler
    private var conditions = LinkConditions()
    private var received = CircularBuffer<Packet>()
    private var sent = CircularBuffer<Packet>()
    private var timer: Scheduled<Void>?
    private var context: ChannelHandlerContext?

    init(_ owner: LinkSwitch, before security: TLSHandler) {
        self.owner = owner
        self.security = security
    }

    func handlerAdded(context: ChannelHandlerContext) {
        self.context = context
        self.set(self.owner.add(NIOLoopBound(self, eventLoop: context.eventLoop)))
    }

    func handlerRemoved(context: ChannelHandlerContext) {
        self.context = nil
        self.timer?.cancel()
        self.owner.remove(self)
        self.received.removeAll()
        while let packet = self.sent.popFirst() {
            packet.promise?.fail(ChannelError.ioOnClosedChannel)
        }
    }

    func set(_ conditions: LinkConditions) {
        guard conditions != self.conditions, let context = self.context else { return }
        self.conditions = conditions
        self.deliver(until: conditions.isClear ? .distantFuture : context.eventLoop.now)
        self.security.mayPassHandlers = conditions.isClear
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        if self.conditions.isClear, self.received.isEmpty { return context.fireChannelRead(data) }
        self.received.append(self.packet(data, nil, context))
        if self.received.count == 1 { self.awaitArrival() }
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        if !self.conditions.isCut { context.fireChannelReadComplete() }
    }

    func channelInactive(context: ChannelHandlerContext) {
        self.deliver(until: .distantFuture)
        context.fireChannelInactive()
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        if self.conditions.isClear, self.sent.isEmpty {
            return context.write(data, promise: promise)
        }
        self.sent.append(self.packet(data, promise, context))
        if self.sent.count == 1 { self.awaitArrival() }
    }

    func close(context: ChannelHandlerContext, mode: CloseMode, promise: EventLoopPromise<Void>?) {
        self.send(until: .distantFuture)
        context.close(mode: mode, promise: promise)
    }

    private func packet(
        _ data: NIOAny,
        _ promise: EventLoopPromise<Void>?,
        _ context: ChannelHandlerContext
    ) -> Packet {
        var generator = SystemRandomNumberGenerator()
        let arrival = context.eventLoop.now + self.conditions.transit(using: &generator)
        return Packet(data: data, promise: promise, arrival: arrival)
    }

    private func send(until moment: NIODeadline) {
        guard !self.conditions.isCut else { return }
        while let packet = self.sent.first, packet.arrival <= moment {
            self.sent.removeFirst()
            self.context?.write(packet.data, promise: packet.promise)
        }
        self.context?.flush()
    }

    /// Passes on what has arrived by a moment; a late packet holds up those behind it.
    private func deliver(until moment: NIODeadline) {
        guard !self.conditions.isCut else { return }
        self.send(until: moment)
        var hasRead = false
        while let packet = self.received.first, packet.arrival <= moment {
            self.received.removeFirst()
            self.context?.fireChannelRead(packet.data)
            hasRead = true
        }
        if hasRead { self.context?.fireChannelReadComplete() }
        self.awaitArrival()
    }

    private func awaitArrival() {
        self.timer?.cancel()
        let arrivals = [self.sent.first, self.received.first].compactMap { $0?.arrival }
        guard !self.conditions.isCut, let next = arrivals.min(), let loop = self.context?.eventLoop
        else { return }
        self.timer = loop.assumeIsolated().scheduleTask(deadline: next) {
            self.deliver(until: max(next, loop.now))
        }
    }
}

@available(*, unavailable)
extension LinkGate: Sendable {}
