import CSQLite
import Glibc
import Synchronization

/// SQLite's own file system, which fails where a test wants it to and reports every sync.
enum ShimmedDisk {
    enum Operation: Hashable { case write, sync }

    private struct Call: Hashable {
        var operation: Operation
        var path: String
    }

    /// Runs before a call; answers the system's error with which it fails, or 0.
    typealias Fault = @Sendable () -> Int32

    private struct State: @unchecked Sendable {
        // Written once, by `install`, before any of it is read.
        var original = sqlite3_vfs()
        var methods: sqlite3_io_methods?
        var paths: [UnsafeMutablePointer<sqlite3_file>: String] = [:]
        var faults: [Call: Fault] = [:]
    }
    private static let state = Mutex(State())
    private static let installed: Void = {
        guard let base = sqlite3_vfs_find(nil) else { return }
        Self.state.withLock { $0.original = base.pointee }
        let own = UnsafeMutablePointer<sqlite3_vfs>.allocate(capacity: 1)
        own.initialize(to: base.pointee)
        own.pointee.zName = UnsafePointer(Self.name())
        own.pointee.pNext = nil
        own.pointee.xOpen = { ShimmedDisk.open($0, $1, $2, $3, $4) }
        sqlite3_vfs_register(own, 1)
    }()

    /// "shimmed" as C has it, for good.
    private static func name() -> UnsafeMutablePointer<CChar> {
        let text = "shimmed".utf8CString
        let name = UnsafeMutablePointer<CChar>.allocate(capacity: text.count)
        for index in text.indices { (name + index).initialize(to: text[index]) }
        return name
    }

    /// Call before the ledger is opened.
    static func install() { _ = self.installed }

    /// Has `operation` on the file fail with `systemError` for as long as `body` runs.
    static func failing<Answer>(
        _ operation: Operation,
        of path: String,
        with systemError: Int32,
        _ body: () throws -> Answer
    ) rethrows -> Answer {
        try Self.before(operation, of: path, { systemError }, body)
    }

    /// Runs `fault` before each `operation` on the file for as long as `body` runs.
    static func before<Answer>(
        _ operation: Operation,
        of path: String,
        _ fault: @escaping Fault,
        _ body: () throws -> Answer
    ) rethrows -> Answer {
        let call = Call(operation: operation, path: path)
        Self.state.withLock { $0.faults[call] = fault }
        defer { Self.state.withLock { $0.faults[call] = nil } }
        return try body()
    }

    private static func open(
        _ vfs: UnsafeMutablePointer<sqlite3_vfs>?,
        _ name: UnsafePointer<CChar>?,
        _ file: UnsafeMutablePointer<sqlite3_file>?,
        _ flags: Int32,
        _ flagsOut: UnsafeMutablePointer<Int32>?
    ) -> Int32 {
        let open = Self.state.withLock { $0.original.xOpen }
        let outcome = open?(vfs, name, file, flags, flagsOut) ?? SQLITE_CANTOPEN
        guard outcome == SQLITE_OK, let name, let file, let methods = file.pointee.pMethods else {
            return outcome
        }
        let own = UnsafeMutablePointer<sqlite3_io_methods>.allocate(capacity: 1)
        own.initialize(to: methods.pointee)
        own.pointee.xWrite = { ShimmedDisk.write($0, $1, $2, $3) }
        own.pointee.xSync = { ShimmedDisk.sync($0, $1) }
        Self.state.withLock {
            // Reading and writing are the same for every kind of file.
            $0.methods = methods.pointee
            $0.paths[file] = String(cString: name)
        }
        file.pointee.pMethods = UnsafePointer(own)
        return outcome
    }

    private static func write(
        _ file: UnsafeMutablePointer<sqlite3_file>?,
        _ bytes: UnsafeRawPointer?,
        _ count: Int32,
        _ offset: sqlite3_int64
    ) -> Int32 {
        let (methods, _, fault) = Self.prepare(.write, file)
        if let error = fault?(), error != 0 {
            errno = error
            return error == ENOSPC ? SQLITE_FULL : SQLITE_IOERR | 3 << 8
        }
        return methods?.xWrite?(file, bytes, count, offset) ?? SQLITE_IOERR
    }

    private static func sync(
        _ file: UnsafeMutablePointer<sqlite3_file>?,
        _ flags: Int32
    ) -> Int32 {
        let (methods, path, fault) = Self.prepare(.sync, file)
        if let error = fault?(), error != 0 {
            errno = error
            return SQLITE_IOERR | 4 << 8
        }
        let outcome = methods?.xSync?(file, flags) ?? SQLITE_IOERR
        if outcome == SQLITE_OK, let path { PowerLoss.synced(path) }
        return outcome
    }

    private static func prepare(
        _ operation: Operation,
        _ file: UnsafeMutablePointer<sqlite3_file>?
    ) -> (sqlite3_io_methods?, String?, Fault?) {
        Self.state.withLock { state in
            guard let file, let path = state.paths[file] else { return (state.methods, nil, nil) }
            let fault = state.faults[Call(operation: operation, path: path)]
            return (state.methods, path, fault)
        }
    }
}
