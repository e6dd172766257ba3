/// Settings as texts from one source (options, environment variables or a profile), unchecked.
struct GivenSettings: Equatable, Sendable {
    /// A text and where it came from, for the message when it is wrong.
    struct Text: Equatable, Sendable {
        let text: String
        let source: String
    }

    /// The source of endpoints from the command line.
    static let endpointsOption = "--endpoints"

    var endpoints: [Text] = []
    var authority: Text?
    var certificate: Text?
    var key: Text?
    var token: Text?
    var region: Text?
    var cluster: Text?
    var timeout: Text?
    var environment: Text?
    var output: Text?

    /// These settings, replaced by those of `stronger` where they are set.
    ///
    /// A certificate and its key are always taken from the same source.
    func overridden(by stronger: GivenSettings) -> GivenSettings {
        var merged = self
        if !stronger.endpoints.isEmpty { merged.endpoints = stronger.endpoints }
        merged.authority = stronger.authority ?? self.authority
        if stronger.certificate != nil || stronger.key != nil {
            merged.certificate = stronger.certificate
            merged.key = stronger.key
            merged.token = nil
        } else if stronger.token != nil {
            merged.certificate = nil
            merged.key = nil
        }
        merged.token = stronger.token ?? merged.token
        merged.region = stronger.region ?? self.region
        merged.cluster = stronger.cluster ?? self.cluster
        merged.timeout = stronger.timeout ?? self.timeout
        merged.environment = stronger.environment ?? self.environment
        // `-e staging` stays in the organization of the usual environment.
        if let own = stronger.environment, !own.text.contains("/"),
            let usual = self.environment?.text, let slash = usual.firstIndex(of: "/")
        {
            merged.environment = Text(text: usual[...slash] + own.text, source: own.source)
        }
        merged.output = stronger.output ?? self.output
        return merged
    }

    /// These settings of a profile, with the variables for those that it lacks.
    ///
    /// Variables with other endpoints are for another cluster, whose token must not be sent to this one.
    func completed(by variables: GivenSettings) -> GivenSettings {
        var merged = self.isForOtherCluster(than: variables) ? self : variables.overridden(by: self)
        // These do not change where a command acts, and scripts rely on them.
        merged.region = variables.region ?? self.region
        merged.timeout = variables.timeout ?? self.timeout
        merged.output = variables.output ?? self.output
        return merged
    }

    /// Whether both have endpoints, and none in common.
    func isForOtherCluster(than other: GivenSettings) -> Bool {
        !self.endpoints.isEmpty && !other.endpoints.isEmpty
            && Set(self.endpoints.map(\.text)).isDisjoint(with: other.endpoints.map(\.text))
    }

    /// The settings from environment variables.
    static func variables(_ environment: [String: String]) -> GivenSettings {
        func text(_ name: String) -> Text? {
            environment[name].flatMap { $0.isEmpty ? nil : Text(text: $0, source: name) }
        }
        var given = GivenSettings()
        given.endpoints = text("BANDERA_ENDPOINTS").map(self.list) ?? []
        given.authority = text("BANDERA_CA")
        given.certificate = text("BANDERA_CERTIFICATE")
        given.key = text("BANDERA_KEY")
        given.token = text("BANDERA_TOKEN")
        given.region = text("BANDERA_REGION")
        given.cluster = text("BANDERA_CLUSTER")
        given.timeout = text("BANDERA_TIMEOUT")
        given.environment = text("BANDERA_ENVIRONMENT")
        given.output = text("BANDERA_OUTPUT")
        return given
    }

    /// The settings from the profile at `path`.
    static func profile(_ profile: Profile, path: String) -> GivenSettings {
        func text(_ value: String?) -> Text? { value.map { Text(text: $0, source: path) } }
        var given = GivenSettings()
        given.endpoints = (profile.endpoints ?? []).map { Text(text: $0, source: path) }
        given.authority = text(profile.authority)
        given.certificate = text(profile.certificate)
        given.key = text(profile.key)
        given.token = text(profile.token)
        given.region = text(profile.region)
        given.cluster = text(profile.cluster)
        given.timeout = text(profile.timeout)
        given.environment = text(profile.environment)
        given.output = text(profile.output)
        return given
    }

    /// Splits `a:1,b:2`.
    static func list(_ given: Text) -> [Text] {
        given.text.split(separator: ",").map { part in
            Text(text: part.trimmingSpaces, source: given.source)
        }
    }
}

extension Substring {
    /// Without spaces at either end.
    var trimmingSpaces: String {
        var text = self
        while text.first == " " { text = text.dropFirst() }
        while text.last == " " { text = text.dropLast() }
        return String(text)
    }
}
