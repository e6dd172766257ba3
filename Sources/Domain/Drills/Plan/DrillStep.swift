package import BanderaValues

/// One fault of a drill: which nodes fail, how, when and for how long.
package struct DrillStep: Hashable, Sendable {
    package var fault: DrillFault
    package var target: DrillTarget
    /// From the beginning of the drill's faults, in milliseconds.
    package var after: Int64 = 0
    /// How long it lasts, in milliseconds.
    package var duration: Int64 = 0
    /// Which way is cut.
    package var direction = CutDirection.both
    /// By how much a disk or a round trip is slower or a clock is ahead, in milliseconds.
    package var amount: Int64 = 0
    /// The nodes at the other end of the links; `nil` for all.
    package var peers: DrillTarget?
    /// How many packets are lost.
    package var percent = 0
    /// The requests of a greedy tenant; `nil` for other faults.
    package var load: GreedyLoad?

    package init(_ fault: DrillFault, _ target: DrillTarget) {
        self.fault = fault
        self.target = target
    }

    /// The voters at the other end of the links of some nodes; none if the fault affects no links.
    package func peers(of nodes: [DrillNode], among voters: [DrillNode]) -> [DrillNode] {
        guard self.fault.concernsLinks else { return [] }
        return (self.peers ?? .all).nodes(among: voters).filter { peer in
            nodes.contains { $0.id != peer.id }
        }
    }
}

extension DrillStep: Documented {
    private static let names =
        DrillFault.allCases.map(\.rawValue) + [
            "after", "for", "direction", "by", "to", "percent", "with",
        ]

    package init(document: Value) throws(FlagsError) {
        let reader = try DocumentReader(document, "a fault", Self.names)
        let faults = DrillFault.allCases.filter { reader.has($0.rawValue) }
        guard let fault = faults.first, faults.count == 1 else {
            throw FlagsError(
                .invalidDocument,
                "a fault must have one member that says what happens to which node, such as "
                    + "'kill: leader'"
            )
        }
        self.init(fault, try reader.target(fault.rawValue))
        if reader.has("to") { self.peers = try reader.target("to") }
        self.percent = try reader.whole("percent", default: 0)
        self.after = try reader.durationIfAny("after") ?? 0
        self.duration = try reader.durationIfAny("for") ?? 0
        self.direction = try reader.choiceIfAny("direction") ?? .both
        self.amount = try reader.durationIfAny("by") ?? 0
        self.load = try reader.choiceIfAny("with")
        if self.load == nil, fault == .greedy {
            throw FlagsError(
                .invalidDocument,
                "greedy must name its load, such as 'with: patterns'"
            )
        }
        if self.duration == 0, fault != .transfer {
            throw FlagsError(
                .invalidDocument,
                "a fault must say how long it lasts, such as 'for: 5s'"
            )
        }
        let hasAmount = fault == .slowDisk || fault == .clock || fault == .delay
        for (name, isPossible) in [
            ("by", hasAmount), ("direction", fault == .isolate), ("for", fault != .transfer),
            ("to", fault.concernsLinks), ("percent", fault == .loss), ("with", fault == .greedy),
        ]
        where reader.has(name) && !isPossible {
            throw FlagsError(
                .invalidDocument,
                "\(name) has no meaning for \(fault.rawValue)",
                member: name
            )
        }
        if self.amount == 0, hasAmount {
            throw FlagsError(
                .invalidDocument,
                "\(fault.rawValue) must say by how much, such as 'by: 200ms'"
            )
        }
        guard self.duration <= DrillPlan.faultMillisecondsMax else {
            throw FlagsError(.invalidDocument, "a fault lasts at most 10m", member: "for")
        }
        guard self.after <= DrillPlan.delayMillisecondsMax else {
            throw FlagsError(.invalidDocument, "a fault begins after at most 1h", member: "after")
        }
        guard fault != .slowDisk || self.amount <= DrillPlan.diskDelayMillisecondsMax else {
            throw FlagsError(.invalidDocument, "a disk is slower by at most 10s", member: "by")
        }
        try self.checkLinks()
    }

    private func checkLinks() throws(FlagsError) {
        guard self.fault != .cutLink || self.peers != nil else {
            throw FlagsError(
                .invalidDocument,
                "cut_link must name the other end, such as 'to: follower'"
            )
        }
        guard self.fault != .delay || self.amount <= DrillPlan.linkDelayMillisecondsMax else {
            throw FlagsError(.invalidDocument, "a link is slower by at most 1s", member: "by")
        }
        guard self.fault != .loss || (1...DrillPlan.lossPercentMax).contains(self.percent) else {
            throw FlagsError(
                .invalidDocument,
                "loss must have a percent from 1 to \(DrillPlan.lossPercentMax), such as 'percent: 5'"
            )
        }
    }

    package var document: Value {
        var fields = [Value.Field(name: self.fault.rawValue, value: .string(self.target.text))]
        func add(_ name: String, _ milliseconds: Int64) {
            guard let text = HoldText.text(milliseconds: milliseconds) else { return }
            fields.append(Value.Field(name: name, value: .string(text)))
        }
        add("after", self.after)
        add("for", self.duration)
        add("by", self.amount)
        if let peers { fields.append(Value.Field(name: "to", value: .string(peers.text))) }
        if let load { fields.append(Value.Field(name: "with", value: .string(load.rawValue))) }
        if self.percent > 0 {
            fields.append(Value.Field(name: "percent", value: .number(Double(self.percent))))
        }
        if self.direction != .both {
            fields.append(Value.Field(name: "direction", value: .string(self.direction.rawValue)))
        }
        return .object(fields.sorted { $0.name < $1.name })
    }
}

extension DocumentReader {
    fileprivate func target(_ name: String) throws(FlagsError) -> DrillTarget {
        let text: String
        if case .number(let id) = self.value(name) {
            text = "\(id)"
        } else {
            text = try self.text(name)
        }
        guard let target = DrillTarget(text) else {
            throw FlagsError(
                .invalidDocument,
                "'\(text)' is no node of a drill; expected one of: \(DrillTarget.forms)",
                member: name
            )
        }
        return target
    }

    /// A duration such as `5s` or `200ms`, in milliseconds; `nil` when it is missing.
    func durationIfAny(_ name: String) throws(FlagsError) -> Int64? {
        if case .number = self.value(name) {
            throw FlagsError(
                .invalidDocument,
                "\(name) needs a unit, such as 5s",
                member: name
            )
        }
        guard let text = try self.textIfAny(name) else { return nil }
        return try self.within(name) { () throws(FlagsError) in try HoldText.milliseconds(text) }
    }
}
