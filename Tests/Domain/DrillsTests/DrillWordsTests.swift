import BanderaValues
import Drills
import Markup
import Testing

struct DrillWordsTests {
    private static let english = DrillWords(.english)
    private static let spanish = DrillWords(.spanish)

    @Test func bothLanguagesHaveAllNames() {
        for words in [Self.english, Self.spanish] {
            #expect(
                Set(DrillMeasure.allCases.map { words.name(of: $0) }).count
                    == DrillMeasure.allCases.count
            )
            #expect(
                Set(DrillFault.allCases.map { words.name(of: $0) }).count
                    == DrillFault.allCases.count
            )
            #expect(Set(CutDirection.allCases.map { words.name(of: .isolate, $0) }).count == 3)
            #expect(DrillWords.Label.allCases.allSatisfy { !words[$0].isEmpty })
        }
        for measure in DrillMeasure.allCases {
            #expect(Self.english.name(of: measure) != Self.spanish.name(of: measure))
            for value in [nil, 1.0, 7_000] {
                let objective = DrillReport.Objective(measure, limit: 0, value: value)
                let texts = (Self.english.breach(of: objective), Self.spanish.breach(of: objective))
                #expect(texts.0 != texts.1)
                #expect(!texts.0.contains("#") && !texts.1.contains("#"))
            }
        }
    }

    @Test(arguments: DrillFault.allCases)
    func bothLanguagesTellEveryFault(fault: DrillFault) throws {
        var report = DrillReportFixture.leaderKill()
        let events = [
            DrillReport.Event(.injected, at: 0, node: 3, text: fault.rawValue),
            DrillReport.Event(.healed, at: 5_000, node: 3, text: fault.rawValue),
        ]
        for direction in CutDirection.allCases {
            report.faults = [
                DrillReport.Fault(fault, direction: direction, nodes: [3], from: 0, to: 5_000)
            ]
            #expect(Self.english.summary(of: report) != Self.spanish.summary(of: report))
        }
        for event in events {
            let texts = (
                Self.english.sentence(for: event, in: report),
                Self.spanish.sentence(for: event, in: report)
            )
            #expect(texts.0 != texts.1)
        }
    }

    @Test func linksAndDistancesAreTold() {
        var report = DrillReportFixture.leaderKill()
        report.faults = [
            DrillReport.Fault(.cutLink, nodes: [2], peers: [3], from: 0, to: 5_000),
            DrillReport.Fault(
                .loss,
                percent: 5,
                nodes: [1, 3],
                peers: [1, 3],
                from: 0,
                to: 5_000
            ),
        ]
        #expect(
            Self.english.summary(of: report).hasPrefix(
                "The drill blocked the traffic of the leader, node-2, with node-3 and dropped 5 % of the traffic between node-1 and node-3."
            )
        )
        #expect(Self.english.network(of: report).contains("one machine"))
        report.roundTrips = RegionDistances.latinAmerica.pairs(among: ["MX", "CO", "AR"])
        #expect(Self.spanish.network(of: report).contains("MX–CO 40 ms, MX–AR 70 ms y CO–AR 50 ms"))
    }

    @Test func theLeaderIsTheOneOfTheMoment() throws {
        var report = DrillReportFixture.leaderKill()
        report.faults = [
            DrillReport.Fault(.kill, nodes: [2], from: 0, to: 5_000),
            DrillReport.Fault(.pause, nodes: [1], from: 7_000, to: 8_000),
            DrillReport.Fault(.restart, nodes: [2], from: 9_000, to: 9_500),
        ]
        #expect(
            Self.english.summary(of: report).hasPrefix(
                "The drill killed the leader, node-2, paused the leader, node-1 and restarted node-2."
            )
        )
        #expect(
            Self.spanish.summary(of: report).hasPrefix(
                "El simulacro detuvo al líder, node-2, pausó al líder, node-1 y reinició a node-2."
            )
        )
    }

    @Test(arguments: [
        (0, "0 ms"), (1.26, "1.3 ms"), (18, "18 ms"), (99.6, "0.10 s"), (410, "0.41 s"),
        (1_902, "1.90 s"), (3_000, "3 s"), (9_996, "10 s"), (41_230, "41.2 s"),
        (59_960, "1 min"), (125_000, "2 min 5 s"), (3_599_700, "1 h"), (3_900_000, "1 h 5 min"),
        (-2_000, "\u{2212}2 s"),
    ])
    func durationsAreShort(milliseconds: Double, text: String) {
        #expect(Self.english.duration(milliseconds: milliseconds) == text)
        #expect(Self.spanish.duration(milliseconds: milliseconds) == text)
    }

    @Test func numbersHaveSeparators() {
        #expect(Self.spanish.number(480_112) == "480,112")
        #expect(Self.english.number(-1_000) == "\u{2212}1,000")
        #expect(Self.english.number(Int.max) == "9,223,372,036,854,775,807")
        #expect(Self.english.value(1_000, of: .writesLost) == "1,000")
        #expect(Self.spanish.value(nil, of: .converged) == "nunca")
    }
}
