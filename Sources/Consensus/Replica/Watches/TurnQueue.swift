internal import Flags

/// Who is served next.
///
/// Urgent fan-outs go first. Then organizations take turns, each with one piece of work at a time,
/// so that one with a thousand watches does not delay one with a single watch. Within an
/// organization, watches that lack an urgent change go first; then changes for watches that are up to
/// date take turns with watches that catch up.
struct TurnQueue: Sendable {
    /// A piece of work.
    enum Work: Equatable, Sendable {
        /// The changes of an environment go out to its watches.
        case fanOut(EnvironmentID)
        /// A watch is sent what it lacks; the number tells it from a later one in its slot.
        case watch(WatcherSlot, number: UInt64)
        /// Quiet watches are told how far the log has got.
        case bookmarks
    }

    private struct Organization: Sendable {
        var fanOuts = WaitingLine<EnvironmentID>()
        var watches = WaitingLine<Work>()
        var urgentWatches = WaitingLine<Work>()
        var isWatchNext = false

        var isEmpty: Bool {
            self.fanOuts.isEmpty && self.watches.isEmpty && self.urgentWatches.isEmpty
        }

        mutating func next() -> Work? {
            if let watch = self.urgentWatches.next() { return watch }
            defer { self.isWatchNext.toggle() }
            if self.isWatchNext, let watch = self.watches.next() { return watch }
            return self.fanOuts.next().map { .fanOut($0) } ?? self.watches.next()
        }
    }

    private var urgent = WaitingLine<EnvironmentID>()
    /// Those that have work, in the order of their turns.
    private var turns = WaitingLine<String>()
    private var organizations: [String: Organization] = [:]

    var isEmpty: Bool { self.urgent.isEmpty && self.turns.isEmpty }

    /// Queues a watch that is to catch up.
    mutating func add(_ slot: WatcherSlot, _ watcher: Watcher, isUrgent: Bool) {
        let work = Work.watch(slot, number: watcher.number)
        self.change(watcher.environment.organization) {
            if isUrgent { $0.urgentWatches.add(work) } else { $0.watches.add(work) }
        }
    }

    /// Queues the fan-out of an environment.
    mutating func add(_ environment: EnvironmentID, isUrgent: Bool) {
        if isUrgent {
            self.urgent.add(environment)
        } else {
            self.change(environment.organization) { $0.fanOuts.add(environment) }
        }
    }

    /// Queues the bookmarks, which are for everybody and take turns like an organization.
    mutating func addBookmarks() { self.change("") { $0.watches.add(.bookmarks) } }

    /// Lets a fan-out that waits go first.
    mutating func hurry(_ environment: EnvironmentID) {
        self.organizations[environment.organization]?.fanOuts.remove { $0 == environment }
        self.urgent.add(environment)
    }

    /// Forgets all fan-outs.
    mutating func removeFanOuts() {
        self.urgent = WaitingLine()
        for id in self.organizations.keys { self.organizations[id]?.fanOuts = WaitingLine() }
    }

    /// Takes out the next piece of work; add it again if it is not finished.
    mutating func next() -> Work? {
        if let environment = self.urgent.next() { return .fanOut(environment) }
        while let id = self.turns.next() {
            guard var organization = self.organizations.removeValue(forKey: id) else { continue }
            let work = organization.next()
            if !organization.isEmpty {
                self.organizations[id] = organization
                self.turns.add(id)
            }
            if let work { return work }
        }
        return nil
    }

    private mutating func change(_ id: String, _ add: (inout Organization) -> Void) {
        if self.organizations[id] == nil { self.turns.add(id) }
        add(&self.organizations[id, default: Organization()])
    }
}

/// First come, first served.
struct WaitingLine<Element: Sendable>: Sendable {
    private var elements: [Element] = []
    /// Where the first one stands: those before it were served.
    private var start = 0

    var isEmpty: Bool { self.start == self.elements.count }

    mutating func add(_ element: Element) { self.elements.append(element) }

    mutating func next() -> Element? {
        guard !self.isEmpty else { return nil }
        let element = self.elements[self.start]
        self.start += 1
        // Moving the rest costs less than what was served since the last time.
        if self.start * 2 >= self.elements.count {
            self.elements.removeFirst(self.start)
            self.start = 0
        }
        return element
    }

    mutating func remove(where isMeant: (Element) -> Bool) {
        self.elements.removeFirst(self.start)
        self.start = 0
        self.elements.removeAll(where: isMeant)
    }
}
