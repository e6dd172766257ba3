import BanderaClientProtocol
import BanderaTransport
import NIOCore
import Node
import Testing

struct ActiveFaultsTests {
    @Test func aDelayAddsToTheDistanceOfItsLink() {
        var faults = ActiveFaults()
        faults.begin(.distance(peer: 2, milliseconds: 40), until: 50, now: 0)
        faults.begin(.distance(peer: 2, milliseconds: 40), until: 100, now: 0)
        faults.begin(.delay(peer: 2, milliseconds: 40), until: 50, now: 0)
        faults.begin(.loss(peer: 2, percent: 5), until: 50, now: 0)
        let both = LinkConditions(roundTrip: .milliseconds(80), lossPercent: 5)
        #expect(faults.conditions(of: 2, now: 1) == both)
        #expect(faults.conditions(of: 2, now: 50) == LinkConditions(roundTrip: .milliseconds(40)))
        #expect(faults.conditions(of: 3, now: 1).isClear)
    }

    @Test func delayAndLossHaveLimits() {
        #expect(NodeFault.delay(peer: 2, milliseconds: 1_000).excess == nil)
        #expect(NodeFault.distance(peer: 2, milliseconds: 1_001).excess != nil)
        #expect(NodeFault.loss(peer: 2, percent: 30).excess == nil)
        #expect(NodeFault.loss(peer: 2, percent: 31).excess != nil)
    }

    @Test func aFaultEndsByItself() {
        var faults = ActiveFaults()
        faults.begin(.fullDisk, until: 50, now: 10)
        faults.begin(.clock(millisecondsAhead: -7), until: 30, now: 10)
        #expect(faults.isDiskFull(now: 49))
        #expect(!faults.isDiskFull(now: 50))
        #expect(faults.clockAhead(now: 29) == -7)
        #expect(faults.clockAhead(now: 30) == 0)
        #expect(faults.nextEnd(now: 10) == 30)
        #expect(faults.nextEnd(now: 30) == 50)
        #expect(faults.nextEnd(now: 50) == nil)
    }

    @Test func aLaterFaultOfTheSameKindTakesItsPlace() {
        var faults = ActiveFaults()
        faults.begin(.slowDisk(milliseconds: 5), until: 100, now: 0)
        faults.begin(.slowDisk(milliseconds: 9), until: 20, now: 1)
        #expect(faults.diskDelay(now: 2) == 9)
        #expect(faults.diskDelay(now: 20) == 0)
    }

    @Test func peersAreCutOneByOneOrAll() {
        var faults = ActiveFaults()
        faults.begin(.cut(peer: 2), until: 100, now: 0)
        faults.begin(.cut(peer: 3), until: 50, now: 0)
        #expect(faults.isCut(2, now: 1) && faults.isCut(3, now: 1) && !faults.isCut(4, now: 1))
        #expect(!faults.isCut(3, now: 60))
        faults.begin(.cut(peer: 0), until: 200, now: 60)
        #expect(faults.isCut(4, now: 61))
        faults.end()
        #expect(!faults.isCut(2, now: 61) && !faults.isCut(4, now: 61))
    }

    @Test(arguments: [NodeFault.kill, .restart, .pause, .corruptLog])
    func whatEndsTheProcessIsNotKept(fault: NodeFault) {
        var faults = ActiveFaults()
        faults.begin(fault, until: 100, now: 0)
        #expect(faults.nextEnd(now: 0) == nil)
    }
}
