internal import BanderaClientProtocol
internal import FlagStore
internal import Flags

/// The rules of one environment at one revision, in parts that are encoded once for all watches
/// which begin there.
///
/// A part can be cut again at any time, and is then the same. So its frame need not be kept.
struct SharedSnapshot<Frame> {
    /// Where a part begins: segments come before the flags that name them.
    private struct Place: Sendable {
        /// The last segment of the parts before; `nil` when there was none.
        var segment: String?
        /// The last flag of the parts before.
        var flag: FlagKey?
    }

    private struct Part {
        let start: Place
        /// Empty when it is not kept.
        var frame: [Frame] = []
        var bytes = 0
    }

    /// A part as it is sent.
    struct Piece {
        let frame: Frame
        let bytes: Int
        let isLast: Bool
        /// Whether it had to be encoded.
        let isNew: Bool
    }

    let environment: EnvironmentID
    let revision: Revision
    private let view: EnvironmentView
    /// Those that somebody has been sent, and the next one.
    private var parts = [Part(start: Place())]
    private var isComplete = false
    /// The first part whose frame may be kept.
    private var firstKept = 0
    /// The bytes of all frames that are kept.
    private(set) var keptBytes = 0
    /// How many watches are being sent it.
    var readers = 0
    /// Whether somebody began with it since the last look.
    var isFresh = true

    init(of environment: EnvironmentID, _ view: EnvironmentView, at revision: Revision) {
        self.environment = environment
        self.revision = revision
        self.view = view
    }

    /// The part at `index`: the first, or one that follows a part that was asked for before.
    ///
    /// - Parameter bytesMax: how many bytes of frames this snapshot may keep.
    mutating func piece(
        _ index: Int,
        bytesMax: Int,
        encode: (WatchEvent) -> Frame
    ) -> Piece {
        let isLast = self.isComplete && index == self.parts.count - 1
        if let frame = self.parts[index].frame.first {
            return Piece(
                frame: frame,
                bytes: self.parts[index].bytes,
                isLast: isLast,
                isNew: false
            )
        }
        let content = self.content(from: self.parts[index].start)
        let frame = encode(
            .snapshot(
                WatchEvent.Snapshot(
                    revision: self.revision,
                    flags: content.flags,
                    segments: content.segments,
                    isFirst: index == 0,
                    isLast: content.end == nil
                )
            )
        )
        if index == self.parts.count - 1, !self.isComplete {
            if let end = content.end {
                self.parts.append(Part(start: end))
            } else {
                self.isComplete = true
            }
            self.makeRoom(for: content.bytes, bytesMax: bytesMax)
        }
        if self.keptBytes + content.bytes <= bytesMax {
            self.parts[index].frame = [frame]
            self.parts[index].bytes = content.bytes
            self.keptBytes += content.bytes
            self.firstKept = min(self.firstKept, index)
        }
        return Piece(
            frame: frame,
            bytes: content.bytes,
            isLast: content.end == nil,
            isNew: true
        )
    }

    /// Gives up the oldest frames: most watches that began together are past them.
    private mutating func makeRoom(for bytes: Int, bytesMax: Int) {
        while self.keptBytes + bytes > bytesMax, self.firstKept < self.parts.count {
            self.keptBytes -= self.parts[self.firstKept].bytes
            self.parts[self.firstKept].frame = []
            self.parts[self.firstKept].bytes = 0
            self.firstKept += 1
        }
    }

    private struct Content {
        var segments: [Segment] = []
        var flags: [Flag] = []
        var bytes = 0
        /// Where the next part begins; `nil` when nothing follows.
        var end: Place?
    }

    /// As much as one frame holds.
    private func content(from start: Place) -> Content {
        let countMax = ReplicaLimits.flagsPerFrameMax
        // One more than fits, to see whether anything follows.
        var items: [Item] = []
        if start.flag == nil {
            items = self.view.segments(after: start.segment, limit: countMax + 1)
                .map { .segment($0) }
        }
        let rest = countMax + 1 - items.count
        items += self.view.flags(after: start.flag, limit: rest).map { Item.flag($0.flag) }
        let (count, bytes) = FrameBudget.part(of: items, max: countMax, size: \.packedBytesMax)
        var content = Content()
        content.bytes = bytes
        var end = start
        for item in items[..<count] {
            switch item {
            case .segment(let segment):
                content.segments.append(segment)
                end.segment = segment.key
            case .flag(let flag):
                content.flags.append(flag)
                end.flag = flag.key
            }
        }
        content.end = count < items.count ? end : nil
        return content
    }

    private enum Item {
        case segment(Segment)
        case flag(Flag)

        /// About how many bytes it takes on the wire, with the programs that event streams add.
        var packedBytesMax: Int {
            switch self {
            case .segment(let segment): segment.packedBytesMax + segment.definition.programBytes
            case .flag(let flag): flag.packedBytesMax + flag.definition.programBytes
            }
        }
    }
}
