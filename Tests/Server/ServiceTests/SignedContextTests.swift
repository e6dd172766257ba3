import BanderaClientProtocol
import BanderaCrypto
import BanderaTLS
import BanderaWire
import FlagStore
import Flags
import Service
import Testing

/// What applications on users' devices may ask for.
@Suite struct SignedContextTests {
    private static let place = EnvironmentID(organization: "acme", environment: "production")

    private func caller(_ contextKey: String) -> Caller {
        let authority = Authority(
            role: .clientSDK,
            organization: "acme",
            environment: "production"
        )
        return Caller(actor: "token/acme/web", authority: authority, contextKey: contextKey)
    }

    private func isAllowed(_ call: MethodCall, by caller: Caller) -> Bool {
        do throws(Status) {
            try caller.checkContext(of: call)
            return true
        } catch {
            #expect(error.code == .permissionDenied)
            return false
        }
    }

    @Test func nobodyAsksInAnotherUsersName() throws {
        let key = try ContextSignature.makeKey()
        let caller = self.caller(try ContextSignature.publicKey(of: .text(key)))
        let ana = EvaluationContext(targetingKey: "ana", company: "globex")
        let text = try #require(ana.signedText(in: Self.place))
        let signature = try ContextSignature.sign(text, with: .text(key))
        for (name, expected) in [("ana", true), ("eva", false)] {
            var context = ana
            context.targetingKey = name
            var evaluate = EvaluateRequest(
                environment: Self.place,
                key: FlagKey("f"),
                context: context
            )
            #expect(!self.isAllowed(.evaluate(evaluate), by: caller))
            evaluate.signature = signature
            #expect(self.isAllowed(.evaluate(evaluate), by: caller) == expected)
            let watch = WatchRequest(
                environment: Self.place,
                context: context,
                signature: signature
            )
            #expect(self.isAllowed(.watch(watch), by: caller) == expected)
        }
        // A token without a key asks for anybody.
        let free = EvaluateRequest(environment: Self.place, key: FlagKey("f"), context: ana)
        #expect(self.isAllowed(.evaluate(free), by: self.caller("")))
    }

    @Test func signedAttributesCannotBeAddedChangedOrOmitted() throws {
        let key = try ContextSignature.makeKey()
        let caller = self.caller(try ContextSignature.publicKey(of: .text(key)))
        let ana = EvaluationContext("ana", ["email": "ana@example.com", "seats": 40, "page": "/"])
        let json = SignedAttributes(of: ana, except: ["page"]).document.json
        let encoded = Base64Address.encode(Array(json.utf8))
        let text = try #require(ana.signedText(in: Self.place, attributes: encoded))
        let proof = try ContextSignature.sign(text, with: .text(key))
        func isAllowed(_ name: String, _ value: Value?, _ signature: String) -> Bool {
            var request = EvaluateRequest(environment: Self.place, key: FlagKey("f"), context: ana)
            request.context[name] = value
            request.signature = signature
            return self.isAllowed(.evaluate(request), by: caller)
        }
        let signature = "\(encoded).\(proof)"
        #expect(isAllowed("page", "/cart", signature) && isAllowed("page", nil, signature))
        #expect(!isAllowed("email", "ana@acme.com", signature))
        #expect(!isAllowed("seats", nil, signature) && !isAllowed("staff", true, signature))
        #expect(!isAllowed("plan", "PREMIUM", signature))
        // Without the attributes, the rest is no signature.
        for cut in [proof, ".\(proof)", "e30.\(proof)"] { #expect(!isAllowed("page", "/", cut)) }
    }

    @Test func textsThatRunTogetherAreNotSigned() {
        let one = EvaluationContext(targetingKey: "a\nb")
        #expect(one.signedText(in: Self.place) == nil)
    }

    @Test func draftsAndServerSideFlagsAreNotThereForClients() {
        for (status, clientSide, isHidden) in [
            (FlagStatus.draft, true, true), (.active, false, true), (.active, true, false),
        ] {
            var store = FlagStore()
            let definition = FlagDefinition(
                key: FlagKey("f"),
                enabled: true,
                status: status,
                clientSide: clientSide
            )
            for command in [
                Command.putOrganization(Organization(id: "acme", name: "")),
                .putEnvironment(Environment(id: Self.place, name: "")),
                .createFlag(Self.place, definition),
            ] {
                let stamp = CommandStamp(
                    revision: Revision(store.applied.rawValue + 1),
                    time: Timestamp(milliseconds: 1),
                    actor: "ana"
                )
                _ = store.apply(command, stamp: stamp)
            }
            let request = EvaluateRequest(environment: Self.place, key: FlagKey("f"))
            #expect(request.isHidden(from: self.caller(""), in: store) == isHidden)
            #expect(!request.isHidden(from: Caller(node: 1), in: store))
        }
    }
}
