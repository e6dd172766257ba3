#if Hummingbird
internal import BanderaClient
public import Flags
public import Hummingbird

/// Evaluates flags for the user of each request.
///
/// ```swift
/// router.add(middleware: EvaluationContextMiddleware { request, context in
///     EvaluationContext(context.identity.id, ["plan": context.identity.plan])
/// })
/// router.get("search") { _, _ in flags.isEnabled(.newSearch) ? newSearch() : search() }
/// ```
///
/// Behind it, evaluations that name no context are for the request's user, in every task that the request
/// starts. Add it after the middleware that finds out who the user is.
public struct EvaluationContextMiddleware<Context: RequestContext>: RouterMiddleware {
    private let user: @Sendable (Request, Context) async throws -> EvaluationContext?

    /// A middleware that asks `user` who a request is from; `nil` leaves everything as it is.
    public init(
        _ user: @escaping @Sendable (Request, Context) async throws -> EvaluationContext?
    ) {
        self.user = user
    }

    /// Answers the request with the user's context around it.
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
