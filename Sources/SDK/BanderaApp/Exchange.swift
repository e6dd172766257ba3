internal import Foundation

#if canImport(FoundationNetworking)
internal import FoundationNetworking
#endif

private let sharedSession: URLSession = {
    let configuration = URLSessionConfiguration.ephemeral
    configuration.urlCache = nil
    configuration.httpShouldSetCookies = false
    // Each client holds one connection open.
    configuration.httpMaximumConnectionsPerHost = 64
    #if canImport(FoundationNetworking)
    return URLSession(configuration: configuration, delegate: Forwarder(), delegateQueue: nil)
    #else
    return URLSession(configuration: configuration)
    #endif
}()

#if canImport(FoundationNetworking)
/// Passes data and completions to the delegate of their task, which Linux does not call itself.
private final class Forwarder: NSObject, URLSessionDataDelegate {
    func urlSession(_ session: URLSession, dataTask: URLSessionDataTask, didReceive data: Data) {
        (dataTask.delegate as? any URLSessionDataDelegate)?.urlSession(
            session,
            dataTask: dataTask,
            didReceive: data
        )
    }

    func urlSession(
        _ session: URLSession,
        task: URLSessionTask,
        didCompleteWithError error: (any Error)?
    ) {
        (task.delegate as? any URLSessionDataDelegate)?.urlSession(
            session,
            task: task,
            didCompleteWithError: error
        )
    }
}
#endif

/// One HTTP request, whose response is parsed off the main thread.
///
/// It is `Sendable` because only the session's serial delegate queue touches its variables.
final class Exchange<Reader: BodyReader>: NSObject, URLSessionDataDelegate, @unchecked Sendable {
    private typealias Outputs = AsyncThrowingStream<Reader.Output?, any Error>

    private let outputs: Outputs.Continuation
    /// `nil` after a failure.
    private var reader: Reader?
    private var problem = Data()
    private var bytesRead: Int64 = 0

    private init(_ reader: Reader, _ outputs: Outputs.Continuation) {
        self.reader = reader
        self.outputs = outputs
    }

    /// Sends a request, and passes on the reader's latest output until the response ends.
    ///
    /// With `silence`, `timeout` ends at the first bytes. Without it, it covers the whole response.
    @MainActor
    static func run(
        _ request: URLRequest,
        reader: Reader,
        timeout: Duration,
        silence: Duration? = nil,
        receive: (Reader.Output) throws -> Void = { _ in }
    ) async throws(AppFlagsError) {
        guard !Task.isCancelled else { throw .cancelled }
        let (stream, outputs) = Outputs.makeStream(bufferingPolicy: .bufferingNewest(1))
        func fail(after duration: Duration) -> Task<Void, any Error> {
            Task {
                try await Task.sleep(for: duration)
                outputs.finish(throwing: AppFlagsError.silent)
            }
        }
        let task = sharedSession.dataTask(with: request)
        task.delegate = Exchange(reader, outputs)
        task.resume()
        var timer = fail(after: timeout)
        defer {
            timer.cancel()
            task.cancel()
        }
        do {
            for try await output in stream where !Task.isCancelled {
                if let output { try receive(output) }
                guard let silence else { continue }
                timer.cancel()
                timer = fail(after: silence)
            }
        } catch {
            throw error as? AppFlagsError ?? AppFlagsError(error.localizedDescription)
        }
        guard !Task.isCancelled else { throw .cancelled }
    }

    func urlSession(_ session: URLSession, dataTask: URLSessionDataTask, didReceive data: Data) {
        guard self.reader != nil else { return }
        // The session queues data without a limit. Linux counts no bytes, but has small chunks.
        self.bytesRead += Int64(data.count)
        guard dataTask.countOfBytesReceived - self.bytesRead <= Limits.unreadBytesMax,
            session.delegateQueue.operationCount <= Limits.unreadChunksMax
        else {
            return self.advance { throw AppFlagsError.tooLarge }
        }
        guard self.failureStatus(of: dataTask) == nil else {
            return self.problem.append(data.prefix(Limits.problemBytesMax - self.problem.count))
        }
        self.advance { try self.reader?.read(data) }
    }

    func urlSession(
        _ session: URLSession,
        task: URLSessionTask,
        didCompleteWithError error: (any Error)?
    ) {
        self.advance {
            if let status = self.failureStatus(of: task) {
                throw AppFlagsError(httpStatus: status, body: self.problem)
            }
            if let error { throw error }
            try self.reader?.finish()
        }
        self.outputs.finish()
    }

    /// Follows no redirect: a captive portal must not get the token and the context.
    func urlSession(
        _ session: URLSession,
        task: URLSessionTask,
        willPerformHTTPRedirection response: HTTPURLResponse,
        newRequest request: URLRequest,
        completionHandler: @escaping @Sendable (URLRequest?) -> Void
    ) {
        completionHandler(nil)
    }

    private func failureStatus(of task: URLSessionTask) -> Int? {
        guard let status = (task.response as? HTTPURLResponse)?.statusCode else { return nil }
        return (200..<300).contains(status) ? nil : status
    }

    private func advance(_ step: () throws -> Void) {
        let result = Result(catching: step)
        self.outputs.yield(self.reader?.output)
        guard case .failure(let error) = result else { return }
        self.reader = nil
        self.outputs.finish(throwing: error)
    }
}
