internal import PeerProtocol
internal import Raft
internal import Replica

/// Regions, and how nodes measure the way to each other.
extension SimulatedWorld {
    /// The one-way delay between the regions of two nodes.
    func distance(_ from: Int, _ to: Int) -> SimulatedTime {
        let delays = self.parameters.network.regionDelays
        guard !delays.isEmpty, from % delays.count != to % delays.count else { return 0 }
        return delays[from % delays.count] + delays[to % delays.count]
    }

    /// How much later TCP delivers a batch whose packets are lost by chance.
    ///
    /// The next heartbeat reveals the first loss. Each further one waits for a timeout, which doubles.
    func retransmissions(_ from: Int, _ to: Int) -> SimulatedTime {
        let roundTrip = 2 * self.distance(from, to)
        var wait = roundTrip + self.nodes[from].seen.heartbeatInterval * 1_000
        var timeout = roundTrip + ReplicaLimits.retransmissionMilliseconds * 1_000
        var delay: SimulatedTime = 0
        while !self.isHealed, self.happens(permille: self.parameters.network.retransmitPermille) {
            delay += wait
            (wait, timeout) = (timeout, 2 * timeout)
        }
        return delay
    }

    /// Sends the time to every peer, as the shell does.
    func probe(_ index: Int, _ life: Int) {
        guard self.takes(.probe(node: index, life: life), index, life) else { return }
        var batch = PeerBatch()
        batch.probe = self.now
        for peer in self.nodes.indices where peer != index && self.nodes[peer].isUp {
            self.send(PeerSend(to: self.nodes[peer].id, batch: batch), from: self.nodes[index])
        }
        self.plan(
            .probe(node: index, life: life),
            after: ReplicaLimits.probeIntervalMilliseconds * 1_000
        )
    }

    /// Returns a probe, or takes its echo; `false` if the batch is neither.
    func measure(_ batch: PeerBatch, from peer: NodeID, at node: SimulatedNode) -> Bool {
        if let probe = batch.probe {
            var echo = PeerBatch()
            echo.echo = probe
            self.send(PeerSend(to: peer, batch: echo), from: node)
        } else if let echo = batch.echo {
            let tick = node.tick(at: self.now)
            node.replica?.measured(peer, roundTripMicroseconds: self.now - echo, now: tick)
        }
        return batch.probe != nil || batch.echo != nil
    }
}
