import FlagStore
import Flags
import Testing

@Suite struct ReceiptTests {
    private static let day = FlagStoreLimits.receiptMilliseconds

    private static func prepared(_ change: (inout FlagStoreLimits) -> Void = { _ in }) -> Log {
        var limits = FlagStoreLimits()
        change(&limits)
        var log = Log.prepared(limits: limits, isCurrent: true)
        log.apply(.putOrganization(Organization(id: "globex", name: "Globex")))
        return log
    }

    @Test func aKeyMakesOneChange() {
        var log = Self.prepared()
        let first = log.write("a", key: "k", note: "first")
        let second = log.write("b", key: "k", note: "second")
        #expect(second.isDuplicate && second.refusal == .alreadyExists && second.effects.isEmpty)
        #expect(log.store.companies(of: "acme").map(\.id) == ["a"])
        let receipt = log.store.receipt("k", of: "acme")
        #expect(receipt?.note == "first" && receipt?.result == first.answer)
        #expect(log.write("b", of: "globex", key: "k").refusal == nil)
    }

    @Test func aRefusalLeavesTheKeyUnused() {
        var log = Self.prepared()
        #expect(log.write("", key: "k").refusal == .invalid)
        #expect(log.write("a", key: "k").refusal == nil)
    }

    @Test func olderFormatLevelsKnowNoKeys() {
        var log = Log.prepared()
        log.write("a", key: "k")
        #expect(log.store.receipt("k", of: "acme") == nil)
    }

    @Test func anyCommandEndsAReceiptAfterADay() {
        var log = Self.prepared()
        log.write("a", key: "k")
        log.write("a", of: "globex", after: Self.day - 1)
        #expect(log.store.receipt("k", of: "acme") != nil)
        log.write("b", of: "globex", after: 1)
        #expect(log.store.receipt("k", of: "acme") == nil)
    }

    @Test(arguments: [true, false])
    func anOrganizationEndsOnlyItsOwnOldestReceipts(isByCount: Bool) {
        var log = Self.prepared {
            if isByCount {
                $0.receiptsPerOrganizationMax = 2
            } else {
                $0.receiptBytesPerOrganizationMax = 8
            }
        }
        log.write("a", of: "globex", key: "old")
        for key in ["z", "y"] { log.write(key, key: key) }
        var restored = log
        restored.store = FlagStore(restoring: log.store.contents(), limits: log.store.limits)
        #expect(log.write("x", key: "x") == restored.write("x", key: "x"))
        #expect(log.store.stateHash() == restored.store.stateHash())
        #expect(["x", "y", "z"].filter { log.store.receipt($0, of: "acme") != nil } == ["x", "y"])
        #expect(log.store.receipt("old", of: "globex") != nil)
    }

    @Test func aRemovedOrganizationLeavesNoReceiptInTheWayOfOthers() {
        var log = Self.prepared()
        log.write("a", of: "globex", key: "gone")
        log.write("a", key: "k")
        log.apply(.tenancy(TenancyCommand(kind: .removeOrganization("globex"))))
        log.write("b", after: Self.day)
        #expect(log.store.organizations(withResources: "receipt").isEmpty)
    }
}

extension Log {
    /// Puts a company as an administrator of its organization, the way that an entry of the log does.
    @discardableResult
    fileprivate mutating func write(
        _ id: String,
        of organization: String = "acme",
        key: String = "",
        note: String = "note",
        after milliseconds: Int64 = 1
    ) -> Applied {
        self.time += milliseconds
        let company = Company(organization: organization, id: id, name: "C", plan: "", region: "")
        let stamp = CommandStamp(
            revision: Revision(self.store.applied.rawValue + 1),
            time: Timestamp(milliseconds: self.time),
            actor: "operator/ana",
            authority: Authority(role: .organizationAdmin, organization: organization)
        )
        return self.store.apply(.putCompany(company), stamp: stamp, key: key, note: note)
    }
}
