import FlagStore
import Flags
import Ledger
import Testing

/// The limits of different modules hold together.
struct LimitRelationTests {
    private let ledger = LedgerLimits()
    private let store = FlagStoreLimits()

    /// Nodes count the rows once a minute, so the rest must outlast a minute of large change sets.
    @Test func growthStopsLongBeforeASnapshotIsRefused() {
        let rest = self.ledger.stateRowsMax / 100 * (100 - BudgetLimits.fullPercent)
        #expect(rest >= 100 * ChangeSetLimits.partsMax + self.store.sessionsMax)
        #expect(BudgetLimits.relievedPercent < BudgetLimits.fullPercent)
    }

    @Test func aFewOrganizationsCannotFillASnapshot() {
        let company = Company(new: "c", of: "o")
        let smallestRow = FlagStore().growth(by: .putCompany(company)).bytes
        #expect(10 * BudgetLimits.memoryBytesDefault / smallestRow < self.ledger.stateRowsMax)
        #expect(UInt64(100 * BudgetLimits.diskBytesDefault) < self.ledger.snapshotBytesMax)
    }

    @Test func theDefaultBudgetHoldsTheLargestChangeSetAndTheMostCompanies() {
        let name = String(repeating: "c", count: FlagsLimits.tenantBytesMax)
        let company = FlagStore().growth(by: .putCompany(Company(new: name, of: name))).bytes
        let bytes =
            FlagsLimits.companiesPerOrganizationMax * company + 3 * Int(ChangeSetLimits.bytesMax)
        #expect(bytes < BudgetLimits.memoryBytesDefault)
    }

    @Test func oneOrganizationGetsItsWholeLimitOfUnits() {
        #expect(ExperimentLimits.unitsMax <= self.store.unitsPerOrganizationMax)
        #expect(2 * self.store.unitsPerOrganizationMax <= self.store.unitsMax)
        #expect(2 * self.store.experimentsPerOrganizationMax <= self.store.experimentsMax)
        #expect(self.store.unitsAssured > 0 && self.store.experimentsAssured > 0)
    }
}
