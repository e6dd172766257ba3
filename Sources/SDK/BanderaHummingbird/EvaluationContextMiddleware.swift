#if Hummingbird
public import BanderaClient
public import Flags
public import Hummingbird
internal import NIOHTTP1

/// Middleware that sets the evaluation context to the user of each request, and can report requests
/// to guardrails.
///
/// ```swift
/// router.add(middleware: EvaluationContextMiddleware(reportingTo: flags) { request, context in
///     EvaluationContext(context.identity.id, ["plan": context.identity.plan])
/// })
/// router.get("search") { _, _ in flags.isEnabled(.newSearch) ? newSearch() : search() }
/// ```
///
/// Later middleware, handlers and their child tasks evaluate flags for the request's user without
/// passing a context. Add this middleware after your authentication middleware.
public struct EvaluationContextMiddleware<Context: RequestContext>: RouterMiddleware {
    private let user: @Sendable (Request, Context) async throws -> EvaluationContext?
    private var reporter: RequestReporter?
    private var isFailure: @Sendable (Int, (any Error)?) -> Bool = { _, _ in false }

    /// Creates middleware that calls `user` to get the evaluation context of each request.
    ///
    /// If `user` returns `nil`, the current context is not changed.
    public init(
        _ user: @escaping @Sendable (Request, Context) async throws -> EvaluationContext?
    ) {
        self.user = user
    }

    /// Creates middleware that also reports each request's latency and failure, for every flag that
    /// the request read.
    ///
    /// Repeated reads of a flag with the same context and variant count as one evaluation. A request
    /// ends when its handler returns, so the latency excludes a streamed body.
    ///
    /// - Parameters:
    ///   - flags: The client that the handlers evaluate flags with.
    ///   - timeout: The time after which a request that has not ended is reported as an error. The
    ///     request itself continues.
    ///   - isFailure: Whether a request failed, given its status code and the error that it threw. An
    ///     error without a status of its own has 500, or 499 if the client has gone away.
    ///   - user: Returns the evaluation context of a request, or `nil` to keep the current one.
    public init(
        reportingTo flags: some FlagEvaluating,
        timeout: Duration = .seconds(20),
        isFailure: @escaping @Sendable (Int, (any Error)?) -> Bool = { status, _ in status >= 500 },
        user: @escaping @Sendable (Request, Context) async throws -> EvaluationContext?
    ) {
        self.user = user
        self.reporter = RequestReporter(to: flags, timeout: timeout)
        self.isFailure = isFailure
    }

    /// Calls `next` with the user's context as the task's evaluation context.
    @concurrent
    public func handle(
        _ request: Request,
        context: Context,
        next: @concurrent (Request, Context) async throws -> Response
    ) async throws -> Response {
        guard let reporter = self.reporter else {
            return try await self.respond(to: request, context, next)
        }
        return try await reporter.measure(isFailure: self.hasFailed) {
            try await self.respond(to: request, context, next)
        }
    }

    private func respond(
        to request: Request,
        _ context: Context,
        _ next: @concurrent (Request, Context) async throws -> Response
    ) async throws -> Response {
        guard let user = try await self.user(request, context) else {
            return try await next(request, context)
        }
        return try await EvaluationContext.withCurrent(user) { try await next(request, context) }
    }

    private func hasFailed(_ result: Result<Response, any Error>) -> Bool {
        switch result {
        case .success(let response): return self.isFailure(response.status.code, nil)
        case .failure(let error):
            // If its client leaves, the body of a request throws one of these. It does not cancel the
            // handler's task, as a timeout does.
            let isGone = error is HTTPParserError || error is CancellationError && !Task.isCancelled
            let status = (error as? any HTTPResponseError)?.status.code ?? (isGone ? 499 : 500)
            return self.isFailure(status, error)
        }
    }
}
#endif
