internal import CPostgres
internal import Glibc

/// A connection to PostgreSQL for one thread at a time, which waits a limited time for each response.
///
/// It keeps no state between transactions, so it also works through a pooler.
final class PostgresConnection: @unchecked Sendable {
    /// The classes of errors that the content of a row causes: its data, a constraint, a limit of an index, a trigger.
    private static let rejections = ["22", "23", "54", "P0"]

    private let raw: OpaquePointer?
    /// The time for each response to the current statements.
    private var seconds = 0

    init(_ parameters: [(name: String, value: String)]) throws(EventError) {
        let names = parameters.map { UnsafePointer(strdup($0.name)) } + [nil]
        let values = parameters.map { UnsafePointer(strdup($0.value)) } + [nil]
        defer { for text in names + values { free(UnsafeMutablePointer(mutating: text)) } }
        self.raw = PQconnectdbParams(names, values, 0)
        guard PQstatus(self.raw) == CONNECTION_OK else { throw self.failure }
        // By default, notices go to the standard error.
        PQsetNoticeProcessor(self.raw, { _, _ in }, nil)
    }

    deinit { PQfinish(self.raw) }

    /// The parameters of a connection string; `nil` if libpq cannot read it.
    static func parameters(in text: String) -> [String: String]? {
        guard let options = PQconninfoParse(text, nil) else { return nil }
        defer { PQconninfoFree(options) }
        var (parameters, option) = ([String: String](), options)
        while let name = option.pointee.keyword {
            parameters[String(cString: name)] = option.pointee.val.map { String(cString: $0) }
            option += 1
        }
        return parameters
    }

    /// Whether it can take statements; a server sends nothing between them, except when it closes the connection.
    var isIdle: Bool { PQtransactionStatus(self.raw) == PQTRANS_IDLE && !self.hasInput(within: 0) }

    /// Runs statements in one transaction.
    ///
    /// - Parameters:
    ///   - inputs: the rows for each `COPY … FROM STDIN`.
    ///   - visit: takes the rows of each `COPY … TO STDOUT`.
    func execute(
        _ sql: String,
        inputs: [[UInt8]] = [],
        seconds: Int = EventLimits.statementSeconds,
        _ visit: ([String]) throws(EventError) -> Void = { _ in }
    ) throws(EventError) {
        self.seconds = seconds
        let limit = "SET LOCAL statement_timeout = '\(seconds)s'; "
        guard PQsendQuery(self.raw, limit + sql) == 1 else { throw self.failure }
        var inputs = inputs[...]
        var problem: EventError?
        while true {
            while PQisBusy(self.raw) == 1 { try self.receive() }
            guard let result = PQgetResult(self.raw) else { break }
            defer { PQclear(result) }
            switch PQresultStatus(result) {
            case PGRES_COMMAND_OK, PGRES_TUPLES_OK: continue
            case PGRES_COPY_IN: try self.send(inputs.popFirst() ?? [])
            case PGRES_COPY_OUT: try self.receiveRows(visit)
            default:
                guard problem == nil,
                    let code = PQresultErrorField(result, Int32(UInt8(ascii: "C"))).map({
                        String(cString: $0)
                    })
                else { throw problem ?? self.failure }
                // Reading on leaves the connection ready for the next statement.
                problem = EventError(
                    self.failure.message,
                    rejection: Self.rejections.contains(where: code.hasPrefix) ? code : nil
                )
            }
        }
        if let problem { throw problem }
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

    private func hasInput(within seconds: Int) -> Bool {
        var socket = pollfd(fd: PQsocket(self.raw), events: Int16(POLLIN), revents: 0)
        return poll(&socket, 1, Int32(seconds) * 1_000) != 0
    }

    private func receive() throws(EventError) {
        guard self.hasInput(within: self.seconds + 2) else {
            throw EventError("PostgreSQL did not answer in \(self.seconds) seconds")
        }
        guard PQconsumeInput(self.raw) == 1 else { throw self.failure }
    }

    /// Only the first line: later ones can quote a row.
    private var failure: EventError {
        EventError("PostgreSQL: " + String(cString: PQerrorMessage(self.raw)).prefix { $0 != "\n" })
    }
}
