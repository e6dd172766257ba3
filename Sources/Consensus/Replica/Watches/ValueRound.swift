internal import BanderaClientProtocol
internal import FlagStore
internal import Flags

/// Values on their way to one watch: evaluated piece by piece, and sent in as many frames as they
/// need.
struct ValueRound: Sendable {
    /// What came of a piece.
    enum Progress {
        /// More flags are to be evaluated before anything is sent.
        case unfinished
        /// What has gathered fills a frame, and another follows.
        case full
        /// All flags are evaluated.
        case complete
        /// The next flag takes too long for an event loop; see `ValueJob`.
        case costly
    }

    private typealias Result = (value: WatchEvent.Values.FlagValue, isNews: Bool)

    private struct Place: Sendable {
        var index = 0
        /// The last flag that was evaluated.
        var key: FlagKey?
    }

    /// What the watch knows once it has all of them.
    let revision: Revision
    /// The state at that revision, for all pieces: a later one could show a part of a change set.
    private let view: EnvironmentView?
    /// The flags to evaluate; `nil` means all, and that the watch forgets all others.
    private let affected: AffectedFlags?
    /// Only what is not what it was then is sent; `nil` sends everything.
    private let before: EnvironmentView?
    private var place = Place()
    /// Where the frame begins that is being filled.
    private var start = Place()
    private(set) var gathered: [WatchEvent.Values.FlagValue] = []
    private var bytes = 0
    private var isBegun = false
    /// The next flag, if another thread has evaluated it.
    private var next: Result?
    /// The estimated work of the last piece, in about nanoseconds.
    private(set) var work = 0

    /// All values of an environment.
    init(all view: EnvironmentView?, at revision: Revision) {
        self.view = view
        self.revision = revision
        self.affected = nil
        self.before = nil
    }

    /// The values of some flags.
    init(
        _ affected: AffectedFlags,
        since before: EnvironmentView?,
        in view: EnvironmentView?,
        through revision: Revision
    ) {
        self.view = view
        self.revision = revision
        self.affected = affected
        self.before = before
    }

    /// Whether there is nothing to tell: no frame was sent, and none has to be.
    var isSilent: Bool { self.gathered.isEmpty && !self.isBegun && self.affected != nil }

    /// Evaluates the next flags, at most `max`, until they have taken the work of a turn.
    mutating func gather(_ context: EvaluationContext, now: Timestamp, max: Int) -> Progress {
        guard let view = self.view else { return .complete }
        let keys = self.nextKeys(in: view, max: max)
        self.work = 0
        for key in keys {
            guard self.work < FlagsLimits.loopWorkMax else { return .unfinished }
            let result =
                self.next.take()
                ?? self.evaluate(key, context, now: now, budget: FlagsLimits.loopWorkMax)
            guard let (value, isNews) = result else { return .costly }
            if isNews {
                let size = value.packedBytesMax
                let isFull =
                    self.gathered.count == ReplicaLimits.valuesPerFrameMax
                    || self.bytes + size > ReplicaLimits.watchFrameBytesMax
                if isFull, !self.gathered.isEmpty {
                    self.next = result
                    return .full
                }
                self.gathered.append(value)
                self.bytes += size
            }
            self.place.index += 1
            self.place.key = key
        }
        return keys.count < max ? .complete : .unfinished
    }

    /// Evaluates the flag that was too costly, with the budget of a request.
    mutating func evaluateNext(_ context: EvaluationContext, now: Timestamp) {
        guard let view = self.view, let key = self.nextKeys(in: view, max: 1).first else { return }
        let failure = WatchEvent.Values.FlagValue(
            flag: key,
            evaluation: Evaluation(error: .invalidContext)
        )
        self.next =
            self.evaluate(key, context, now: now, budget: FlagsLimits.requestWorkMax) ?? (
                failure, true
            )
    }

    private func nextKeys(in view: EnvironmentView, max: Int) -> [FlagKey] {
        guard let affected = self.affected else {
            return view.flags(after: self.place.key, limit: max).map(\.compiled.flag.key)
        }
        return Array(affected.keys[self.place.index...].prefix(max))
    }

    /// `nil` if it takes more work than `budget`.
    private mutating func evaluate(
        _ key: FlagKey,
        _ context: EvaluationContext,
        now: Timestamp,
        budget: Int
    ) -> Result? {
        guard let view = self.view, let value = self.value(of: key, context, in: view, now, budget)
        else { return nil }
        let isThere = value.evaluation.errorCode != .flagNotFound
        guard let affected = self.affected else { return (value, isThere) }
        // A rollback does not wait for the costly value that it replaces.
        guard let before = self.before,
            let earlier = self.value(of: key, context, in: before, now, FlagsLimits.loopWorkMax)
        else { return (value, true) }
        guard affected.timed.contains(key) else { return (value, earlier != value) }
        return (value, isThere || earlier.evaluation.errorCode != .flagNotFound)
    }

    /// What has gathered, as it is sent.
    func event(isPartial: Bool) -> WatchEvent {
        .values(
            WatchEvent.Values(
                revision: self.revision,
                values: self.gathered,
                isSnapshot: self.affected == nil && !self.isBegun,
                isPartial: isPartial
            )
        )
    }

    /// About how many bytes the frame takes.
    var frameBytes: Int { self.bytes }

    /// The watch took what had gathered.
    mutating func sent() {
        self.isBegun = true
        self.start = self.place
        self.forget()
    }

    /// The watch took nothing: it may be long until it does, and values are evaluated anew then.
    mutating func goBack() {
        self.place = self.start
        self.next = nil
        self.forget()
    }

    private mutating func forget() {
        self.gathered = []
        self.bytes = 0
    }

    /// What an application on a user's device learns of a flag: some are not there for it.
    private mutating func value(
        of key: FlagKey,
        _ context: EvaluationContext,
        in view: EnvironmentView,
        _ now: Timestamp,
        _ budget: Int
    ) -> WatchEvent.Values.FlagValue? {
        let flag = view.compiledFlag(key)?.flag
        let meter = WorkMeter(view, for: context, budget: budget)
        let evaluation =
            flag?.isHiddenFromClients == true
            ? Evaluation(error: .flagNotFound)
            : meter.evaluate(key, now: now)
        self.work += min(meter.work, budget)
        guard let evaluation else { return nil }
        return WatchEvent.Values.FlagValue(
            flag: key,
            evaluation: evaluation,
            isFractional: flag?.isFractional(evaluation) == true
        )
    }
}

extension WatchEvent.Values.FlagValue {
    /// About how many bytes it takes on the wire.
    fileprivate var packedBytesMax: Int {
        let value = self.evaluation.value?.packedBytesMax ?? 0
        return value + self.flag.rawValue.utf8.count
            + (self.evaluation.variation?.utf8.count ?? 0) + 32
    }
}
