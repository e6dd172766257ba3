internal import Glibc

/// Lends a bounded number of connections, each to one thread at a time.
package final class ConnectionPool: @unchecked Sendable {
    private let capacity: Int
    private let open: () throws -> Database
    /// Guards the variables; `Mutex` has no condition to wait for.
    private let lock = UnsafeMutablePointer<pthread_mutex_t>.allocate(capacity: 1)
    private let changed = UnsafeMutablePointer<pthread_cond_t>.allocate(capacity: 1)
    private var idle: [Database] = []
    private var lentCount = 0
    private var isClosed = false
    /// Threads are served in the order of their tickets, so that a busy one cannot starve the others.
    private var tickets = (drawn: 0, served: 0)

    /// Creates a pool that calls `open` when it first needs each connection.
    package init(capacity: Int, open: @escaping @Sendable () throws -> Database) {
        precondition(capacity > 0, "a pool needs a connection")
        self.capacity = capacity
        self.open = open
        pthread_mutex_init(self.lock, nil)
        pthread_cond_init(self.changed, nil)
    }

    deinit {
        pthread_cond_destroy(self.changed)
        pthread_mutex_destroy(self.lock)
        self.changed.deallocate()
        self.lock.deallocate()
    }

    /// Waits for a free connection, which `body` must not keep.
    package func use<Answer>(_ body: (Database) throws -> Answer) throws -> Answer {
        var lent = try self.locked {
            let ticket = self.tickets.drawn
            self.tickets.drawn += 1
            self.wait { ticket == self.tickets.served && self.lentCount < self.capacity }
            self.tickets.served += 1
            guard !self.isClosed else { throw DatabaseError.closed }
            self.lentCount += 1
            return self.idle.popLast()
        }
        defer {
            self.locked {
                self.lentCount -= 1
                if let lent { self.idle.append(lent) }
            }
        }
        let database = try lent ?? self.open()
        lent = database
        return try body(database)
    }

    /// Waits until no connection is in use, and closes all; later calls of `use` throw.
    package func close() {
        self.locked {
            self.isClosed = true
            self.wait { self.lentCount == 0 }
            while let database = self.idle.popLast() { database.close() }
        }
    }

    private func locked<Answer>(_ change: () throws -> Answer) rethrows -> Answer {
        pthread_mutex_lock(self.lock)
        defer {
            pthread_cond_broadcast(self.changed)
            pthread_mutex_unlock(self.lock)
        }
        return try change()
    }

    private func wait(until condition: () -> Bool) {
        while !condition() { pthread_cond_wait(self.changed, self.lock) }
    }
}
