import BanderaClientProtocol
import ClusterTestKit
import Flags
import NIOCore
import Service
import Synchronization
import Testing
import VirtualCluster

@testable import Node

struct ThreadWatchTests {
    @Test func aStallShowsWhileItLastsAndStaysInTheTotal() throws {
        let cluster = try VirtualCluster()
        let thread = HeldThread()
        let watch = ThreadWatch(
            [ThreadWatch.Subject(name: "log") { thread.ping($0) }],
            on: try cluster.node().services.runtime,
            logger: LogBook().logger
        )
        /// The current stall and the total, after some time.
        func values(after time: Duration) -> [Substring] {
            watch.look()
            cluster.advance(by: time)
            var text = PrometheusText()
            watch.addMetrics(to: &text, now: Timestamp(milliseconds: 0))
            return text.text.split(separator: "\n").filter { !$0.hasPrefix("#") }
                .compactMap { $0.split(separator: " ").last }
        }
        #expect(values(after: .milliseconds(900)) == ["0", "0"])
        thread.answer()
        #expect(values(after: .seconds(2)) == ["2", "2"])
        #expect(values(after: .seconds(1)) == ["3", "3"])
        thread.answer()
        #expect(values(after: .zero) == ["0", "3"])
    }

    @Test func aScrapeThatWaitsTooLongIsReplacedOnce() throws {
        let cluster = try VirtualCluster()
        let node = try cluster.node()
        var texts: [String?] = []
        let finish = Scrape.limitingWait(of: node.services, on: node.consensus.eventLoop) {
            texts.append($0)
        }
        cluster.advance(by: .seconds(6))
        finish("late")
        #expect(texts.count == 1)
        let text = try #require(texts.first ?? nil)
        #expect(text.contains("bandera_node_info{") && !text.contains("bandera_raft_term"))
        for thread in ["client-0", "consensus", "log", "records"] {
            #expect(text.contains("bandera_thread_stalled_seconds_total{thread=\"\(thread)\"} 0\n"))
        }
    }

    @Test func aDiagnosisHasTheMetricsAndSettings() throws {
        let response = try Acme.start().call(DiagnoseRequest())
        let metrics = String(decoding: response.metrics, as: UTF8.self)
        for name in ["record_store_bytes", "record_store_lag_entries", "memory_limit_bytes"] {
            #expect(metrics.contains("\nbandera_\(name) "))
        }
        #expect(try JSON(parsing: response.settings)["timing"]["heartbeat_ms"] != .null)
    }
}

/// A thread that answers a ping only when the test says so.
private final class HeldThread: Sendable {
    private let waiting = Mutex<(@Sendable () -> Void)?>(nil)

    func ping(_ answer: @escaping @Sendable () -> Void) { self.waiting.withLock { $0 = answer } }

    func answer() { self.waiting.withLock { $0.take() }?() }
}
