#if Hummingbird
internal import BanderaClient
public import Flags
public import Hummingbird

/// Middleware that sets the evaluation context to the user of each request.
///
/// ```swift
/// router.add(middleware: EvaluationContextMiddleware { request, context in
///     EvaluationContext(context.identity.id, ["plan": context.identity.plan])
/// })
/// router.get("search") { _, _ in flags.isEnabled(.newSearch) ? newSearch() : search() }
/// ```
///
/// Later middleware, handlers and their child tasks evaluate flags for the request's user without
/// passing a context. Add this middleware after your authentication middleware.
public struct EvaluationContextMiddleware<Context: RequestContext>: RouterMiddleware {
    private let user: @Sendable (Request, Context) async throws -> EvaluationContext?

    /// Creates middleware that calls `user` to get the evaluation context of each request.
    ///
    /// If `user` returns `nil`, the current context is not changed.
    public init(
        _ user: @escaping @Sendable (Request, Context) async throws -> EvaluationContext?
    ) {
        self.user = user
    }

    /// Calls `next` with the user's context as the task's evaluation context.
    @concurrent
    public func handle(
        _ request: Request,
        context: Context,
        next: @concurrent (Request, Context) async throws -> Response
    ) async throws -> Response {
        guard let user = try await self.user(request, context) else {
            return try await next(request, context)
        }
        return try await EvaluationContext.withCurrent(user) { try await next(request, context) }
    }
}
#endif
