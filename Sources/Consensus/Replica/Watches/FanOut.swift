internal import FlagStore
internal import Flags

/// Changes of one environment that go out together.
struct ChangeLot: Sendable {
    /// At least one, in order of revision.
    var changes: [Change]
    /// The environment before and after them; `nil` when nobody watched values.
    var before: EnvironmentView?
    var after: EnvironmentView?
    var isUrgent: Bool

    init(changes: [Change], before: EnvironmentView?, after: EnvironmentView?) {
        precondition(!changes.isEmpty, "a lot has at least one change")
        self.changes = changes
        self.before = before
        self.after = after
        self.isUrgent = changes.contains(where: \.isUrgent)
    }

    mutating func append(_ later: ChangeLot) {
        self.changes += later.changes
        self.after = later.after
        self.isUrgent = self.isUrgent || later.isUrgent
    }
}

/// The changes of one environment on their way to the watches that are up to date.
///
/// Watches are visited in rounds. Changes that come meanwhile wait for the next round and then go out
/// together; only urgent ones join the round that is under way, which then visits everybody again.
struct FanOut<Frame> {
    /// Changes that are encoded once for all who watch rules.
    struct Part {
        let first: Revision
        let last: Revision
        let frame: Frame
        let bytes: Int
    }

    /// What the changes can have done to values.
    struct News {
        let first: Revision
        let last: Revision
        let affected: AffectedFlags
        let before: EnvironmentView?
        let after: EnvironmentView
        let urgent: [Revision]
    }

    /// What every watch that is visited gets, as far as it lacks it.
    private(set) var parts: [Part] = []
    private(set) var news: [News] = []
    /// Those that were there when the round began.
    private var slots: [WatcherSlot] = []
    private var next = 0
    /// How many are still to be visited.
    private var left = 0
    /// The number of the last watch that came before the round: later ones are as far already.
    private(set) var youngest: UInt64 = 0
    /// What is being encoded, and how many of its changes are.
    private var preparing: (lot: ChangeLot, done: Int)?
    private var waiting: ChangeLot?
    /// Whether it goes before everything else.
    var isUrgent = false

    /// How many changes wait for a round.
    var waitingCount: Int { self.waiting?.changes.count ?? 0 }

    var isFinished: Bool { self.left == 0 && self.preparing == nil && self.waiting == nil }

    /// Adds changes that are later than all before.
    mutating func add(_ lot: ChangeLot) {
        if self.waiting == nil { self.waiting = lot } else { self.waiting?.append(lot) }
    }

    /// The lot whose changes from `start` on are to be encoded now; `nil` when watches are visited.
    mutating func lotToPrepare() -> (lot: ChangeLot, start: Int)? {
        if let preparing { return (preparing.lot, preparing.done) }
        guard let waiting else { return nil }
        let mayJoin = waiting.isUrgent && self.parts.count < ReplicaLimits.fanOutPartsMax
        guard self.left == 0 || mayJoin else { return nil }
        if self.left == 0 {
            self.parts = []
            self.news = []
            self.isUrgent = waiting.isUrgent
        }
        self.preparing = (waiting, 0)
        self.waiting = nil
        return (waiting, 0)
    }

    /// Some changes of the lot were encoded; there is no part if nobody watches rules.
    mutating func prepared(_ count: Int, as part: Part?) {
        self.preparing?.done += count
        if let part { self.parts.append(part) }
    }

    /// All of the lot is encoded: a round begins that visits everybody.
    ///
    /// - Parameter youngest: the number of the last watch that has come.
    mutating func begin(_ slots: [WatcherSlot], youngest: UInt64, news: News?) {
        if let news { self.news.append(news) }
        self.preparing = nil
        self.slots = slots
        self.left = slots.count
        self.next = slots.isEmpty ? 0 : self.next % slots.count
        self.youngest = youngest
    }

    /// The next watch to visit; `nil` when the round is over.
    mutating func nextSlot() -> WatcherSlot? {
        guard self.left > 0 else { return nil }
        defer {
            self.left -= 1
            self.next = self.next + 1 == self.slots.count ? 0 : self.next + 1
        }
        return self.slots[self.next]
    }
}
