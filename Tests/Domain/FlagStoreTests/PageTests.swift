import FlagStore
import Flags
import Testing

/// Pages of what there may be very many of.
struct PageTests {
    @Test func pagesOfCompaniesAreSortedAndLeaveNothingOut() {
        var log = Log.prepared()
        log.apply(.putPlan(Plan(organization: "acme", id: "gold", name: "Gold")))
        for number in 0..<250 {
            // In an order that is nobody's.
            let id = "company-\(number * 7 % 250)"
            log.apply(
                .putCompany(
                    Company(organization: "acme", id: id, name: "C", plan: "gold", region: "R1")
                )
            )
        }
        let all = log.store.companies(of: "acme")
        #expect(all.count >= 250)
        for limit in [1, 7, 100, 1_000] {
            var found: [Company] = []
            while true {
                let page = log.store.companies(
                    of: "acme",
                    after: found.last?.id ?? "",
                    limit: limit
                )
                #expect(page.count <= limit)
                guard !page.isEmpty else { break }
                found += page
            }
            #expect(found == all)
        }
        #expect(log.store.companies(of: "nobody", after: "", limit: 10).isEmpty)
        #expect(log.store.companies(of: "acme", after: "", limit: 0).isEmpty)
    }

    @Test func partsOfAnEnvironmentAreSortedAndLeaveNothingOut() throws {
        var log = Log.prepared()
        for number in 0..<700 { log.create("flag-\(number * 11 % 700)") }
        for number in stride(from: 0, to: 700, by: 3) {
            log.apply(.archiveFlag(Log.production, FlagKey("flag-\(number)")))
        }
        // A restart keeps the order.
        for store in [log.store, FlagStore(restoring: log.store.contents())] {
            let view = try #require(store.view(of: Log.production))
            for includeArchived in [false, true] {
                let all = view.flags(includeArchived: includeArchived).map(\.flag.key)
                #expect(all.count == (includeArchived ? 700 : 466))
                #expect(all == all.sorted())
                for limit in [1, 128, 300, 1_000] {
                    var found: [FlagKey] = []
                    while true {
                        let part = view.flags(
                            after: found.last,
                            limit: limit,
                            includeArchived: includeArchived
                        )
                        #expect(part.count <= limit)
                        guard !part.isEmpty else { break }
                        found += part.map(\.flag.key)
                    }
                    #expect(found == all)
                }
            }
            #expect(
                view.flags(after: FlagKey("flag-100x"), limit: 1).map(\.flag.key)
                    == ["flag-101"].map(FlagKey.init)
            )
            #expect(
                view.flags(after: FlagKey(""), limit: 1).map(\.flag.key)
                    == ["flag-1"].map(FlagKey.init)
            )
            #expect(view.flags(after: FlagKey("zzz")).isEmpty)
            #expect(view.flags(limit: 0).isEmpty)
        }
    }
}
