package import BanderaWire
package import Flags
internal import Synchronization

/// Delays password attempts on one node, longer after each failure.
package final class GuessLimit: Sendable {
    /// A counter of failures.
    package enum Subject: Hashable, Sendable {
        /// By the hash of the typed name, whether the account exists or not.
        case account(String)
        /// The browsers in which a password has worked: strangers cannot delay them.
        case browsers(String)
        case source(String)

        /// The failures without a delay, the longest delay, and the quiet time that resets the count.
        fileprivate var terms: (free: Int, delayMax: Int64, memory: Int64) {
            if case .source = self { (30, 60_000, 900_000) } else { (5, 900_000, 86_400_000) }
        }
    }

    private static let subjectsMax = 50_000
    /// Passwords that wait for their key.
    private static let checksMax = 16

    private let failures = Mutex<[Subject: (count: Int, last: Timestamp)]>([:])
    private let checks = Mutex(0)

    package init() {}

    /// Counts an attempt as a failure in advance, so that concurrent attempts are delayed, too.
    ///
    /// - Returns: the milliseconds to wait; 0 if the attempt may be made.
    package func admit(_ subjects: [Subject], now: Timestamp) -> Int64 {
        self.failures.withLock { failures in
            var wait: Int64 = 0
            for subject in subjects {
                guard let (count, last) = failures[subject] else { continue }
                let terms = subject.terms
                let quiet = abs(now.milliseconds - last.milliseconds)
                if quiet > terms.memory {
                    failures[subject] = nil
                } else if count >= terms.free {
                    let delay = min(terms.delayMax, 1_000 << Int64(min(count - terms.free, 20)))
                    wait = max(wait, delay - quiet)
                }
            }
            guard wait == 0 else { return wait }
            if failures.count >= Self.subjectsMax {
                let kept = failures.sorted { $0.value.count > $1.value.count }
                    .prefix(Self.subjectsMax / 2)
                failures = Dictionary(uniqueKeysWithValues: kept.map { ($0.key, $0.value) })
            }
            for subject in subjects {
                failures[subject] = ((failures[subject]?.count ?? 0) + 1, now)
            }
            return 0
        }
    }

    /// Takes back the count of an attempt that has succeeded; a source keeps its other failures.
    package func forgive(_ subjects: [Subject]) {
        self.failures.withLock { failures in
            for subject in subjects {
                if case .source = subject {
                    failures[subject]?.count -= 1
                } else {
                    failures[subject] = nil
                }
            }
        }
    }

    /// Takes back the count of an attempt whose password was not checked.
    package func cancel(_ subjects: [Subject]) {
        self.failures.withLock { failures in
            for subject in subjects {
                guard let failure = failures[subject] else { continue }
                failures[subject] = failure.count > 1 ? (failure.count - 1, failure.last) : nil
            }
        }
    }

    /// Takes a place among the passwords that wait for their key; `endCheck` returns it.
    package func beginCheck() throws(Status) {
        let hasRoom = self.checks.withLock { count in
            guard count < Self.checksMax else { return false }
            count += 1
            return true
        }
        guard hasRoom else { throw Status(code: .resourceExhausted) }
    }

    package func endCheck() { self.checks.withLock { $0 -= 1 } }
}
