import BanderaClientProtocol
import FlagStore
import Flags
import Service
import Testing

/// Which calls are counted for the audit log, and in whose name.
@Suite struct CallCountingTests {
    private static func caller(_ role: Role) -> Caller {
        Caller(
            actor: "member/acme/luis",
            authority: Authority(role: role, organization: "acme"),
            token: "laptop"
        )
    }

    @Test func onlyReadsOfPeopleAreCounted() throws {
        let uncounted: Set<ClientMethod> = [
            .saveReleasePlan, .removeReleasePlan, .saveMetric, .removeMetric, .putEventSettings,
            .eraseEvents, .localEvents, .handOverEvents, .exchangeRosters, .forwardAcknowledgement,
            .whoAmI, .topology, .evaluate, .evaluateAll, .watch, .write, .administer, .reportUsage,
            .change, .promote, .cloneFlag, .undo, .apply, .transfer,
            .putChannel, .removeChannel, .testChannel, .testNotification, .inject, .invite,
            .withdrawInvitation, .resubmit, .retryRelease, .switchFlag, .editSegment,
            .finalizeUpgrade,
        ]
        for method in ClientMethod.allCases {
            let call = try AccessTableTests.call(method, in: AccessTableTests.own)
            for role in Role.allCases {
                let read = Self.caller(role).read(by: call, at: FormatLevel.epochs)
                #expect((read != nil) == (role.isHuman && !uncounted.contains(method)), "\(method)")
                #expect(Self.caller(role).read(by: call, at: FormatLevel.first) == nil)
            }
        }
    }

    @Test func aReadNamesTheTokenAndTheOrganization() {
        let list = MethodCall.alerts(AlertsRequest())
        #expect(
            Self.caller(.viewer).read(by: list, at: FormatLevel.epochs)
                == CallCount(
                    actor: "member/acme/luis#laptop",
                    organization: "acme",
                    method: "bandera.v1.Releases/Alerts",
                    count: 1
                )
        )
        let token = Caller(actor: "token/acme/ci", authority: .platform, token: "ci")
        #expect(token.counted("m", of: "acme", at: FormatLevel.epochs).actor == "token/acme/ci")
    }

    @Test("Whoever may not write is refused a session, which belongs to no organization")
    func aCallThatNamesNoOrganizationIsAboutTheCallersOwn() {
        let caller = Self.caller(.viewer)
        let call = caller.counted("m", of: "", at: FormatLevel.epochs)
        #expect(call.organization == "acme" && call.actor == "member/acme/luis#laptop")
        #expect(caller.counted("m", of: "globex", at: FormatLevel.epochs).organization == "globex")
        let old = caller.counted("m", of: "", at: FormatLevel.first)
        #expect(old.organization.isEmpty && old.actor == "member/acme/luis")
    }
}
