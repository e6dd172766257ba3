import BanderaValues
import Drills
import Markup
import Testing

struct DrillPageTests {
    private static func reports() -> [DrillReport] {
        [
            DrillReportFixture.leaderKill(), DrillReportFixture.regionLoss(),
            DrillReportFixture.stopped(), DrillReportFixture.empty(),
            Self.strangeReport(),
        ]
    }

    /// Nine nodes with names of all kinds, and numbers at their ends.
    private static func strangeReport() -> DrillReport {
        var report = DrillReportFixture.regionLoss()
        report.nodes += report.nodes.prefix(4)
        let names = [
            "</td><script>alert('1')</script>", String(repeating: "long-name-", count: 20),
            "\u{5E9}\u{5E8}\u{5EA} \u{202E}3", "", "\" onload=\"alert(1)", "a&amp;b", "\u{1B}[2J",
        ]
        for index in report.nodes.indices {
            report.nodes[index].id = UInt64(index + 1)
            report.nodes[index].name = names[index % names.count]
            report.nodes[index].found = .max
        }
        report.writes.acknowledged = .max
        report.writes.found = .min
        report.writes.failed = .max
        report.evaluations.failed = .max
        report.moves.append(report.moves[0])
        report.moves[1].clients = .max
        report.moves[1].to = 99
        report.moves[1].downtime = 1e300
        report.faults += [
            DrillReport.Fault(.slowDisk, amount: .max, nodes: Array(1...9), from: 6_000, to: 1e300),
            DrillReport.Fault(.clock, amount: .min, nodes: [], from: -.infinity, to: .nan),
        ]
        report.series[50].acknowledged = .max
        report.series[51].maxLatency = .infinity
        report.series[52].length = 0
        report.startedAt = Timestamp(milliseconds: .min)
        report.endedAt = Timestamp(milliseconds: .max)
        return report
    }

    // MARK: - The document

    @Test(arguments: Language.allCases)
    func everyReportIsAWholePage(language: Language) throws {
        for report in Self.reports() {
            let html = DrillPage(report, language: language).html
            #expect(html.hasPrefix("<!doctype html>\n<html lang=\"\(language.rawValue)\">"))
            #expect(Self.unclosedElements(html) == [])
            #expect(html.contains(":root {"))
            #expect(html.contains("default-src &#39;none&#39;"))
            for outside in ["http:", "https:", "//", "url(", "<script", "@import"] {
                #expect(!html.contains(outside), "the page must not need '\(outside)'")
            }
        }
    }

    @Test func whatUsersWriteIsEscaped() throws {
        var report = Self.strangeReport()
        let text = "<b title=\"'\">&"
        report.title.en = text
        report.hypothesis.en = text
        report.cluster = text
        report.actor = text
        report.reason = text
        report.drill = text
        report.moves[0].region = text
        report.nodes[0].region = text
        report.nodes[0].digest = text
        report.timeline.append(DrillReport.Event(.found, at: 1, node: 1, text: text))
        report.timeline.append(DrillReport.Event(.injected, at: 1, node: 1, text: text))
        let html = DrillPage(report, language: .english).html
        #expect(!html.contains("<b title="))
        #expect(!html.contains("\" onload=\""))
        #expect(html.contains("&lt;b title=&quot;&#39;&quot;&gt;&amp;"))
        #expect(html.contains("a&amp;amp;b"))
        #expect(!html.contains("\u{1B}"))
        #expect(!html.contains("\u{202E}"))
        #expect(html.contains("\u{2068}\u{5E9}\u{5E8}\u{5EA} 3\u{2069}"))
    }

    @Test func thePageTellsWhatWasMeasured() throws {
        let html = DrillPage(DrillReportFixture.leaderKill(), language: .english).html
        for fact in [
            "<h1>Passed: no acknowledged write was lost</h1>",
            "The drill killed the leader, node-2. "
                + "node-1 became leader after 0.41 s, and writes continued.",
            "Monday 14 December 2026, 02:59:57 to 03:01:38 UTC", "<b>0.43 s</b>", "<b>11,750</b>",
            "<b>830</b>", "all back after 1 min 36 s", "Process killed", "<code title=",
            "<b>node-2 killed.</b> It was the leader.", "Write latency", "Evaluations",
        ] { #expect(html.contains(fact), "'\(fact)' is missing") }
        #expect(!html.contains("Not met"))
    }

    @Test func aFailedDrillNamesWhatFailed() throws {
        let report = DrillReportFixture.regionLoss()
        let html = DrillPage(report, language: .spanish).html
        for fact in [
            "<h1>No aprobado: se perdieron 12 escrituras confirmadas</h1>",
            "aisló de la red a node-2 y node-5", "No se cumplieron 5 de 9 objetivos.",
            "lunes 14 de diciembre de 2026", "No cumplido", "nunca", "2 min 5 s", "distinto",
        ] { #expect(html.contains(fact), "'\(fact)' is missing") }
    }

    @Test func aStoppedDrillSaysWhy() throws {
        var report = DrillReportFixture.stopped()
        let words = DrillWords(.english)
        #expect(words.verdict(of: report) == "Stopped: the drill did not finish")
        #expect(words.summary(of: report).hasSuffix("Reason: Valeria pressed Ctrl-C"))
        report.reason = DrillMeasure.withoutWrites.rawValue
        #expect(words.summary(of: report).hasSuffix("exceeded: Longest time without writes."))
    }

    /// Elements that are not closed, or closed by another end than their own.
    private static func unclosedElements(_ html: String) -> [Substring] {
        var open: [Substring] = []
        for part in html.split(separator: "<").dropFirst() {
            guard let end = part.firstIndex(of: ">") else { return [part] }
            let tag = part[..<end]
            let name = tag.prefix { $0.isLetter || $0.isNumber || $0 == "/" || $0 == "!" }
            if tag.hasSuffix("/") || name == "meta" || name == "!doctype" { continue }
            if !name.hasPrefix("/") {
                open.append(name)
            } else if open.popLast() != name.dropFirst() {
                return open + [name]
            }
        }
        return open
    }
}
