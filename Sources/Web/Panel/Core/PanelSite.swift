internal import BanderaCompression
internal import BanderaWire
internal import Flags
package import Gateway
internal import Markup
internal import Service
internal import Views
internal import WebAssets

/// Answers one request below `/panel`.
package struct PanelSite: Sendable {
    private let request: WebRequest
    private let backend: any PanelBackend
    private let visit: PanelVisit
    private let manual: @Sendable () -> Manual

    package init(
        _ request: WebRequest,
        backend: any PanelBackend,
        manual: @escaping @Sendable () -> Manual
    ) {
        self.manual = manual
        self.request = request
        self.backend = backend
        self.visit = PanelVisit(request, backend.settings)
    }

    /// The response; if events were sent before, it is the last of them.
    package func response() async -> WebResponse {
        await PanelAddress.prefix.withValue(self.request.prefix) { await self.render() }
    }

    private func render() async -> WebResponse {
        var response: WebResponse
        do {
            response = try await self.route()
        } catch {
            let failure = PanelFailure(error, language: self.visit.language())
            response =
                failure.status.code == .unauthenticated
                ? SignInRoute.redirect(from: self.request)
                : failure.page(
                    theme: self.visit.theme,
                    at: ReturnAddress(
                        address: self.request.verb == "GET" ? self.request.address : nil
                    )
                )
        }
        response.headers += self.visit.headers
        // Answers to forms can contain secrets, which their compressed length could reveal.
        let isCompressed = response.headers.contains { $0.1 == "image/png" }
        if self.request.verb == "GET", !self.isLive, !isCompressed {
            response.compress(for: self.request) { Gzip.compress($0, level: 4) }
        }
        return response
    }

    private var isLive: Bool {
        self.request.verb == "GET" && self.request.header("accept") == ServerSentEvent.type
    }

    private func route() async throws -> WebResponse {
        let path = Array(self.request.address.path.dropFirst(PanelAddress.root.count))
        guard
            self.request.verb == "GET"
                || !RequestOrigin(self.request, self.backend.settings).isForeign
        else {
            throw Status(
                code: .permissionDenied,
                message: .foreignForm,
                detail: ErrorDetail(reason: .foreignForm)
            )
        }
        let signIn = SignInRoute(request: self.request, visit: self.visit, backend: self.backend)
        if let response = try await signIn.response(at: path) { return response }
        if path.first == Manual.folder {
            return try self.manual().response(at: Array(path.dropFirst()), for: self.visit)
        }
        if path.first == LogoRoute.folder {
            return try await LogoRoute.response(at: path, for: self.request, self.backend)
        }
        guard path.count >= 2 else {
            return .redirect(to: try await self.home(of: path.first).link)
        }
        guard let address = PanelAddress(path: path) else { throw Status(code: .notFound) }
        let context = try await PanelContext(self.request, at: address, self.backend)
        try await self.backend.admit(context.caller, isLive: self.isLive)
        if address.section == .action { return await ChangeFlow(context: context).response() }
        do {
            return try await self.page(context)
        } catch {
            let failure = PanelFailure(error, language: context.format.language)
            return PanelFrame(context: context).response(
                title: failure.title,
                failure.contents,
                status: failure.status.httpStatus
            )
        }
    }

    private func page(_ context: PanelContext) async throws -> WebResponse {
        let address = context.address
        if address.section == .settings, self.request.verb == "POST" {
            return try Preferences(context: context).save()
        }
        if address.section == .suggestions {
            return try SuggestionRoute(context: context).response()
        }
        if address.section == .playground, self.request.verb == "POST" {
            return try TestUsers(context: context).save()
        }
        guard self.request.verb == "GET" else { throw Status.notAllowed(["GET"]) }
        guard let type = address.section.page(at: address.rest) else {
            throw Status(code: .notFound)
        }
        try self.backend.authorize(
            address.section.method(in: address.environment),
            for: context.store
        )
        if self.isLive {
            return await LivePage(type: type, first: context, backend: self.backend).run()
        }
        let page = try await type.init(context)
        let name = context.parameter("download")
        guard !name.isEmpty else { return await PanelFrame(context: context).response(page) }
        guard let file = try await page.download(name) else { throw Status(code: .notFound) }
        return file
    }

    /// The first page of an organization: the named one, the caller's, or that of the host.
    private func home(of named: String?) async throws(Status) -> PanelAddress {
        let anonymous = await self.backend.state().view
        let store = try anonymous.view(session: self.visit.credentials.session)
        let authority = store.caller.authority
        var organization = named ?? authority.organization
        if organization.isEmpty {
            let first =
                anonymous.organization(hosting: self.request)
                ?? store.organizations.first
            organization = first?.id ?? PanelAddress.none
        }
        let all = store.environments(of: organization).map(\.id)
        guard let first = all.first(where: \.isProduction) ?? all.first else {
            return PanelAddress(
                EnvironmentID(organization: organization, environment: PanelAddress.none),
                .organizations
            )
        }
        return PanelAddress(first, authority.environment.isEmpty ? .overview : .flags)
    }
}
