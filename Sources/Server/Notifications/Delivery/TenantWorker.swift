internal import FlagStore
internal import Flags
internal import Ledger

/// Sends the pending events of an organization's channel; it exists only while there are some.
struct TenantWorker: Sendable {
    private(set) var channel: TenantChannel
    private(set) var progress: ChannelProgress
    /// The id of the last history row whose work is replicated.
    private(set) var saved: UInt64
    /// Whether the log showed a failure when the worker began.
    private var wasFailing: Bool
    /// The events that the next round reads.
    ///
    /// It follows what the receiver takes: a read passes the rows of all organizations, and computes impacts.
    private var pageSize: Int

    /// Begins just before `row`, the first pending event.
    init(_ channel: TenantChannel, at row: UInt64, in store: FlagStore, node: UInt64) {
        self.channel = channel
        self.progress = ChannelProgress(channel: channel.name, node: node)
        self.progress.adopt(row - 1)
        self.saved = row - 1
        let log = ChannelLog(of: channel, in: store)
        self.progress.spacing = channel.spacing
        self.progress.lastDelivery = log.lastDelivery
        self.wasFailing = log.isFailing
        self.pageSize = self.wasFailing ? 1 : NotificationLimits.roundAttemptsMax
    }

    var isFailing: Bool { self.wasFailing || self.progress.isRetrying }

    /// Takes an edit of the channel, which is tried at once.
    mutating func reload(_ channel: TenantChannel) {
        self.channel = channel
        self.progress.spacing = channel.spacing
        self.progress.resetBackoff()
    }

    /// Makes one round of attempts for the events through the row `last`, and saves its results.
    mutating func work(through last: UInt64, in store: FlagStore, on host: NotificationHost) async {
        let channel = self.channel
        self.progress.adopt(ChannelLog(of: channel, in: store).cursor)
        // What is sent but not saved is sent again after a crash, so it must not grow.
        if self.progress.unsaved.isEmpty, self.progress.cursor < last {
            await self.send(through: last, on: host)
        }
        if !self.progress.unsaved.isEmpty {
            guard let report = self.progress.report(at: host.now),
                await host.write(report, of: channel)
            else { return }
            self.progress.saved(at: host.now)
        }
        self.saved = self.progress.cursor
    }

    private mutating func send(through last: UInt64, on host: NotificationHost) async {
        let channel = self.channel
        guard
            let page = await host.events(
                channel.filter,
                after: self.progress.cursor,
                through: HistoryRowID(last).revision,
                limit: self.pageSize
            )
        else { return }
        let waiting = await self.progress.send(page, batchMax: 1, on: host) {
            await host.send($0, to: channel)
        }
        self.wasFailing = false
        let taken = page.items.firstIndex { $0.row == waiting?.row }
        self.pageSize = taken.map { max(1, 2 * $0) } ?? NotificationLimits.roundAttemptsMax
        // A retry must not search the rows of other organizations again.
        if let waiting { self.progress.skip(to: waiting.row - 1) }
        // The last row can be gone, if the history was pruned.
        if waiting == nil, !page.hasMore { self.progress.skip(to: last) }
    }
}
