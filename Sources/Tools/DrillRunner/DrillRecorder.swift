package import Drills
internal import NIOCore
internal import Synchronization

/// The one recording of a drill, which all of its clients write to.
package final class DrillRecorder: Sendable {
    private let recording: Mutex<DrillRecording>

    package init() { self.recording = Mutex(DrillRecording(startedAt: Self.now)) }

    /// Nanoseconds of the monotonic clock.
    package static var now: UInt64 { NIODeadline.now().uptimeNanoseconds }

    /// Writes something down, with the time.
    package func record(_ body: (inout DrillRecording, UInt64) -> Void) {
        self.recording.withLock { body(&$0, Self.now) }
    }

    /// What was written until now.
    package var current: DrillRecording { self.recording.withLock { $0 } }

    /// Looks at it without copying it.
    package func look<Answer: Sendable>(_ body: (DrillRecording) -> Answer) -> Answer {
        self.recording.withLock { body($0) }
    }
}
