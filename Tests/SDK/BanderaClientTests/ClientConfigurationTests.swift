import BanderaClient
import Testing

@Suite("Configurations") struct ClientConfigurationTests {
    private static func configuration(
        _ endpoint: Endpoint = Endpoint(host: "localhost", port: 7001),
        token: String = "bnd_secret"
    ) -> ClientConfiguration {
        ClientConfiguration(
            endpoints: [endpoint],
            environment: "acme/production",
            credentials: .token(token, authority: "ca.pem")
        )
    }

    @Test func aTokenIsNeverPrinted() {
        var configuration = Self.configuration()
        configuration.proxy = HTTPProxy(url: "http://ana:bnd_secret@proxy:3128")
        var dumped = ""
        dump(configuration, to: &dumped)
        dump(configuration.credentials, to: &dumped)
        dump(configuration.proxy, to: &dumped)
        let texts = [
            "\(configuration)", String(reflecting: configuration), "\(configuration.credentials)",
            String(reflecting: configuration.credentials), "\(configuration.proxy as Any)", dumped,
        ]
        for text in texts { #expect(!text.contains("secret"), "\(text)") }
        #expect("\(configuration)" == "acme/production at localhost:7001 with a token")
    }

    @Test(
        arguments: [
            ("localhost", 0), ("localhost", 70_000), ("localhost", -1), ("", 7001), ("a b", 7001),
            ("https://flags.example", 7001), ("flags.example:7001", 7001), ("a\r\nb", 7001),
        ]
    )
    func endpointsThatCannotBeAreRefused(host: String, port: Int) {
        #expect(throws: BanderaError(.invalidConfiguration, "")) {
            try Self.configuration(Endpoint(host: host, port: port)).validated()
        }
    }

    @Test func addressesOfEveryKindAreAccepted() throws {
        for host in ["localhost", "10.0.0.1", "::1", "flags.example.com", "flags_1", "flags.svc."] {
            _ = try Self.configuration(Endpoint(host: host, port: 7001)).validated()
        }
    }

    @Test func tokensAreCheckedAndTrimmed() throws {
        let valid = try Self.configuration(token: " bnd_secret\r\n").validated()
        #expect(valid.credentials == .token("bnd_secret", authority: "ca.pem"))
        for token in [
            "", " \n", "bnd secret", "bnd_\u{1F600}", String(repeating: "x", count: 9_000),
        ] {
            #expect(throws: BanderaError(.invalidConfiguration, "")) {
                try Self.configuration(token: token).validated()
            }
        }
    }

    @Test func aContextThatNoNodeTakesIsRefused() {
        var configuration = Self.configuration()
        configuration.context = EvaluationContext(String(repeating: "x", count: 300_000))
        #expect(throws: BanderaError(.invalidConfiguration, "")) { try configuration.validated() }
    }

    @Test func variablesGiveAConfiguration() throws {
        var variables = [
            "BANDERA_ENDPOINTS": "127.0.0.1:7001, 127.0.0.1:7002", "BANDERA_CA": "ca.pem",
            "BANDERA_ENVIRONMENT": "acme/production", "BANDERA_TOKEN": "bnd_secret",
            "BANDERA_REGION": "MX", "HTTPS_PROXY": "http://ana:a%40b@proxy:3128/",
        ]
        let configuration = try ClientConfiguration.from { variables[$0] }
        #expect(configuration.endpoints.map(\.port) == [7001, 7002])
        #expect(configuration.environment == "acme/production" && configuration.region == "MX")
        #expect(
            configuration.proxy
                == HTTPProxy(
                    Endpoint(host: "proxy", port: 3128),
                    user: "ana",
                    password: "a@b"
                )
        )
        for (name, value) in [
            ("BANDERA_CA", ""), ("BANDERA_TOKEN", ""), ("BANDERA_ENDPOINTS", "localhost"),
            ("BANDERA_ENVIRONMENT", "production"), ("HTTPS_PROXY", "socks5://proxy"),
        ] {
            var wrong = variables
            wrong[name] = value
            #expect {
                _ = try ClientConfiguration.from { wrong[$0] }
            } throws: { error in
                // Without a token a certificate is asked for.
                let named = name == "BANDERA_TOKEN" ? "BANDERA_CERTIFICATE" : name
                return (error as? BanderaError)?.message.contains(named) == true
            }
        }
        variables["BANDERA_FLAG_FILE"] = "flags.json"
        #expect(
            "\(try ClientConfiguration.from { variables[$0] })" == "flags from the file flags.json"
        )
    }
}
