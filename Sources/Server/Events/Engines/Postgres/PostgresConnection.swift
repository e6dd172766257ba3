internal import CPostgres
internal import Glibc
internal import WebClient

private let libpq = {
    LazyLibrary.postgres.load()
    return cpostgres_find()
}()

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
        self.raw = libpq.PQconnectdbParams(names, values, 0)
        guard libpq.PQstatus(self.raw) == CONNECTION_OK else { throw self.failure }
        // By default, notices go to the standard error.
        _ = libpq.PQsetNoticeProcessor(self.raw, { _, _ in }, nil)
    }

    deinit { libpq.PQfinish(self.raw) }

    /// The parameters of a connection string; `nil` if libpq cannot read it.
    static func parameters(in text: String) -> [String: String]? {
        guard let options = libpq.PQconninfoParse(text, nil) else { return nil }
        defer { libpq.PQconninfoFree(options) }
        var (parameters, option) = ([String: String](), options)
        while let name = option.pointee.keyword {
            parameters[String(cString: name)] = option.pointee.val.map { String(cString: $0) }
            option += 1
        }
        return parameters
    }

    /// Whether it can take statements; a server sends nothing between them, except when it closes the connection.
    var isIdle: Bool {
        libpq.PQtransactionStatus(self.raw) == PQTRANS_IDLE && !self.hasInput(within: 0)
    }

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
        guard libpq.PQsendQuery(self.raw, limit + sql) == 1 else { throw self.failure }
        var inputs = inputs[...]
        var problem: EventError?
        while true {
            while libpq.PQisBusy(self.raw) == 1 { try self.receive() }
            guard let result = libpq.PQgetResult(self.raw) else { break }
            defer { libpq.PQclear(result) }
            switch libpq.PQresultStatus(result) {
            case PGRES_COMMAND_OK, PGRES_TUPLES_OK: continue
            case PGRES_COPY_IN: try self.send(inputs.popFirst() ?? [])
            case PGRES_COPY_OUT: try self.receiveRows(visit)
            default:
                guard problem == nil,
                    let code = libpq.PQresultErrorField(result, Int32(UInt8(ascii: "C"))).map({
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
            libpq.PQputCopyData(
                self.raw,
                $0.baseAddress?.assumingMemoryBound(to: CChar.self),
                Int32($0.count)
            )
        }
        guard code == 1, libpq.PQputCopyEnd(self.raw, nil) == 1 else { throw self.failure }
    }

    private func receiveRows(_ visit: ([String]) throws(EventError) -> Void) throws(EventError) {
        var bytes = 0
        while bytes <= EventLimits.responseBytesMax {
            var row: UnsafeMutablePointer<CChar>?
            let count = Int(libpq.PQgetCopyData(self.raw, &row, 1))
            defer { libpq.PQfreemem(row) }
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
        var socket = pollfd(fd: libpq.PQsocket(self.raw), events: Int16(POLLIN), revents: 0)
        return poll(&socket, 1, Int32(seconds) * 1_000) != 0
    }

    private func receive() throws(EventError) {
        guard self.hasInput(within: self.seconds + 2) else {
            throw EventError("PostgreSQL did not answer in \(self.seconds) seconds")
        }
        guard libpq.PQconsumeInput(self.raw) == 1 else { throw self.failure }
    }

    /// Only the first line: later ones can quote a row.
    private var failure: EventError {
        let text = libpq.PQerrorMessage(self.raw).map { String(cString: $0) } ?? ""
        return EventError("PostgreSQL: " + text.prefix { $0 != "\n" })
    }
}
