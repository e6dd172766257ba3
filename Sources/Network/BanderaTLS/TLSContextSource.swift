internal import BanderaPlatform
internal import CBanderaOpenSSL
internal import Synchronization

/// Where new connections get their TLS context from.
package protocol TLSContextSource: Sendable {
    /// The context to use now.
    var current: TLSContext { get }
}

extension TLSContext: TLSContextSource {
    package var current: TLSContext { self }
}

/// A TLS context that follows its files: a renewed certificate is used without a restart.
///
/// Open connections keep the context that they began with.
package final class RenewableTLSContext: TLSContextSource {
    /// What a look at the files led to.
    package enum Renewal: Sendable {
        case unchanged
        /// New connections use this context.
        case renewed(TLSContext)
        /// The files have changed and cannot be used, so that the old context stays.
        ///
        /// They are read again at the next look: a certificate may be replaced before its key.
        case failed(TLSError)
    }

    private struct State {
        var context: TLSContext
        /// The files that the context was made from.
        var files: [FileMark]
    }

    private let configuration: TLSConfiguration
    private let state: Mutex<State>

    /// Reads and checks everything that `configuration` names.
    package init(_ configuration: TLSConfiguration) throws(TLSError) {
        self.configuration = configuration
        // Before the files are read: a change in between is found by the next look.
        let files = Self.files(configuration)
        let context = try TLSContext.make(configuration)
        self.state = Mutex(State(context: context, files: files))
    }

    package var current: TLSContext { self.state.withLock { $0.context } }

    /// Looks whether the files have changed, and reads them if they have.
    ///
    /// A look that finds no change costs a system call for each file. What `check` throws keeps changed files
    /// from being used.
    package func refresh(
        check: (CertificateDescription?) throws(TLSError) -> Void = { _ in }
    ) -> Renewal {
        let files = Self.files(self.configuration)
        guard self.state.withLock({ $0.files }) != files else { return .unchanged }
        do throws(TLSError) {
            let context = try TLSContext.make(self.configuration)
            try check(context.certificate)
            self.state.withLock { $0 = State(context: context, files: files) }
            return .renewed(context)
        } catch {
            return .failed(error)
        }
    }

    /// Makes the next refresh read the files, even if they look unchanged.
    package func invalidate() { self.state.withLock { $0.files = [] } }

    private static func files(_ configuration: TLSConfiguration) -> [FileMark] {
        let sources = [configuration.certificate, configuration.key, configuration.authority]
        return sources.compactMap { source in
            guard case .file(let path)? = source else { return nil }
            return FileMark(path)
        }
    }
}

/// What tells one version of a file from another, without reading it.
private struct FileMark: Equatable {
    private let device: UInt64
    private let inode: UInt64
    private let size: Int64
    private let seconds: Int
    private let nanoseconds: Int

    /// All numbers are 0 for a file that is not there.
    init(_ path: String) {
        var status = stat()
        // Follows links: secrets are often mounted as links that are exchanged.
        _ = stat(path, &status)
        self.device = UInt64(status.st_dev)
        self.inode = UInt64(status.st_ino)
        self.size = Int64(status.st_size)
        #if canImport(Darwin)
        let time = status.st_mtimespec
        #else
        let time = status.st_mtim
        #endif
        self.seconds = time.tv_sec
        self.nanoseconds = time.tv_nsec
    }
}
