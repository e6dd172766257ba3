internal import CPostgres
internal import Glibc

/// A connection to PostgreSQL for one thread, which waits a limited time for each response.
///
/// It keeps no state between transactions, so it also works through a pooler.
final class PostgresConnection {
    private let raw: OpaquePointer?

    /// Later parameters override earlier ones; `dbname` can be a URL.
    init(_ parameters: [(name: String, value: String)]) throws(EventError) {
        let names = parameters.map { UnsafePointer(strdup($0.name)) } + [nil]
        let values = parameters.map { UnsafePointer(strdup($0.value)) } + [nil]
        defer { for text in names + values { free(UnsafeMutablePointer(mutating: text)) } }
        self.raw = PQconnectdbParams(names, values, 1)
        guard PQstatus(self.raw) == CONNECTION_OK else { throw self.failure }
        // By default, notices go to the standard error.
        PQsetNoticeProcessor(self.raw, { _, _ in }, nil)
    }

    deinit { PQfinish(self.raw) }

    /// Whether libpq can read a URL.
    static func accepts(_ url: String) -> Bool {
        let options = PQconninfoParse(url, nil)
        defer { PQconninfoFree(options) }
        return options != nil
    }

    /// Runs statements in one transaction.
    ///
    /// - Parameters:
    ///   - inputs: the rows for each `COPY … FROM STDIN`.
    ///   - visit: takes the rows of each `COPY … TO STDOUT`.
    func execute(
        _ sql: String,
        inputs: [[UInt8]] = [],
        _ visit: ([String]) throws(EventError) -> Void = { _ in }
    ) throws(EventError) {
        let limit = "SET LOCAL statement_timeout = '\(EventLimits.statementSeconds)s'; "
        guard PQsendQuery(self.raw, limit + sql) == 1 else { throw self.failure }
        var inputs = inputs[...]
        while true {
            while PQisBusy(self.raw) == 1 { try self.receive() }
            guard let result = PQgetResult(self.raw) else { return }
            defer { PQclear(result) }
            switch PQresultStatus(result) {
            case PGRES_COMMAND_OK, PGRES_TUPLES_OK: continue
            case PGRES_COPY_IN: try self.send(inputs.popFirst() ?? [])
            case PGRES_COPY_OUT: try self.receiveRows(visit)
            default: throw self.failure
            }
        }
    }

    private func send(_ rows: [UInt8]) throws(EventError) {
        let code = rows.withUnsafeBytes {
            PQputCopyData(
                self.raw,
                $0.baseAddress?.assumingMemoryBound(to: CChar.self),
                Int32($0.count)
            )
        }
        guard code == 1, PQputCopyEnd(self.raw, nil) == 1 else { throw self.failure }
    }

    private func receiveRows(_ visit: ([String]) throws(EventError) -> Void) throws(EventError) {
        var bytes = 0
        while bytes <= EventLimits.responseBytesMax {
            var row: UnsafeMutablePointer<CChar>?
            let count = Int(PQgetCopyData(self.raw, &row, 1))
            defer { PQfreemem(row) }
            switch count {
            case -1: return
            case 0: try self.receive()
            case 1...:
                try TabSeparatedText.read(UnsafeRawBufferPointer(start: row, count: count), visit)
            default: throw self.failure
            }
            bytes += count
        }
        throw EventError("PostgreSQL: the response exceeds \(EventLimits.responseBytesMax) bytes")
    }

    private func receive() throws(EventError) {
        var socket = pollfd(fd: PQsocket(self.raw), events: Int16(POLLIN), revents: 0)
        guard poll(&socket, 1, Int32(EventLimits.statementSeconds + 5) * 1_000) != 0 else {
            throw EventError("PostgreSQL did not answer in \(EventLimits.statementSeconds) seconds")
        }
        guard PQconsumeInput(self.raw) == 1 else { throw self.failure }
    }

    /// Only the first line: later ones can quote a row.
    private var failure: EventError {
        EventError("PostgreSQL: " + String(cString: PQerrorMessage(self.raw)).prefix { $0 != "\n" })
    }
}
