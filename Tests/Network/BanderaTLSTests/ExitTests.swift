import Foundation
import Synchronization
import Testing

/// A program may end while connections still work on other threads: nothing joins them.
struct ExitTests {
    @Test func aProgramEndsWellWhileItsConnectionsWork() async {
        await #expect(processExitsWith: .exitCode(0)) {
            let (client, server) = try (Fixture.client(), Fixture.server())
            let busy = DispatchSemaphore(value: 0)
            for _ in 0..<4 {
                Thread.detachNewThread {
                    while let pair = try? Pair(client: client, server: server) {
                        try? pair.pump()
                        busy.signal()
                    }
                }
            }
            for _ in 0..<20 { Self.wait(busy) }
            exit(0)
        }
    }

    private static func wait(_ semaphore: DispatchSemaphore) { semaphore.wait() }
}
