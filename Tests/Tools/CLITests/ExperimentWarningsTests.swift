import Flags
import Testing

@testable import CLI

@Suite struct ExperimentWarningsTests {
    @Test func aDisabledOrPausedFlagIsReported() {
        var flag = makeFlag()
        (flag.enabled, flag.status) = (true, .active)
        #expect(ExperimentWarnings.notServing(flag) == nil)
        flag.status = .paused
        #expect(ExperimentWarnings.notServing(flag)?.contains("is paused") == true)
        flag.enabled = false
        #expect(ExperimentWarnings.notServing(flag)?.contains("is disabled") == true)
    }

    @Test func onlyARollbackIntoAnExperimentIsReported() {
        var flag = makeFlag()
        #expect(ExperimentWarnings.restoring(flag) == nil)
        flag.phase = ExperimentPhase(id: Revision(7), experiment: Revision(7), events: [])
        #expect(ExperimentWarnings.restoring(flag)?.hasPrefix("experiment 7 ") == true)
        flag.release = Revision(7)
        #expect(ExperimentWarnings.restoring(flag) == nil)
    }
}
