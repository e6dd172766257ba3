internal import Drills
internal import Flags

/// Drills and their reports, as tables and JSON.
enum DrillRendering {
    private static let words = DrillWords(.english)

    /// The drills that can be run.
    static func document(_ plans: [DrillPlan]) -> Document {
        let table = Table(
            [.words("DRILL"), .words("WHAT HAPPENS"), .words("FAULTS")],
            rows: plans.map { [$0.name, $0.title.en, self.faults(of: $0)] }
        )
        return Document(text: table.text) { json in
            json.beginObject()
            json.name("drills")
            json.beginArray()
            for plan in plans {
                json.beginObject()
                json.member("name", plan.name)
                json.member("title", plan.title.en)
                json.member("hypothesis", plan.hypothesis.en)
                json.member("faults", self.faults(of: plan))
                json.endObject()
            }
            json.endArray()
            json.endObject()
        }
    }

    private static func faults(of plan: DrillPlan) -> String {
        plan.steps.map { step in
            let time = HoldText.text(milliseconds: step.duration).map { " for \($0)" } ?? ""
            let direction = step.direction == .both ? "" : ", \(step.direction.rawValue)"
            let peers = step.peers.map { " to \($0.text)" } ?? ""
            let load = step.load.map { " with \($0.rawValue)" } ?? ""
            return step.fault == .nothing
                ? "none\(time)"
                : "\(step.fault.rawValue): \(step.target.text)\(peers)\(load)\(time)\(direction)"
        }.joined(separator: ", ")
    }

    /// Earlier reports.
    static func list(_ reports: [DrillReport]) throws(CommandFailure) -> Document {
        let table = self.table(of: reports, "REPORT") { DrillArchive.name(of: $0) }
        let text = reports.isEmpty ? "No drill has been run yet." : table.text
        return try self.document(text, DrillArchive.json(["reports": reports]))
    }

    /// One report in full; of a list a row each.
    static func document(
        _ reports: [DrillReport],
        isList: Bool
    ) throws(CommandFailure) -> Document {
        if !isList, let report = reports.first {
            return try self.document(self.text(report), DrillArchive.json(report))
        }
        let table = self.table(of: reports, "DRILL") { $0.drill }
        return try self.document(table.text, DrillArchive.json(["reports": reports]))
    }

    private static func table(
        of reports: [DrillReport],
        _ heading: String,
        name: (DrillReport) -> String
    ) -> Table {
        Table(
            [
                .words(heading), .words("CLUSTER"), .words("VERDICT"), .numbers("WITHOUT WRITES"),
                .numbers("LOST"),
            ],
            rows: reports.map { report in
                let gap = report.objectives.first { $0.measure == .withoutWrites }
                return [
                    name(report), report.cluster,
                    self.words.name(of: report.verdict).lowercased(),
                    gap.map { self.words.value($0.value, of: .withoutWrites) } ?? "-",
                    String(report.writes.acknowledged - report.writes.found),
                ]
            }
        )
    }

    private static func document(_ text: String, _ json: String) -> Document {
        Document(text: text) { $0.verbatim(json) }
    }

    /// The report as people read it on a terminal.
    private static func text(_ report: DrillReport) -> String {
        var parts = [
            "\(self.words.verdict(of: report))\n\(self.words.summary(of: report))",
            self.objectives(report).text,
            self.timeline(report).text,
        ]
        if let waits = report.rollbacks { parts.append(self.rollbacks(waits).text) }
        if !report.moves.isEmpty { parts.append(self.moves(report).text) }
        parts.append(self.nodes(report).text)
        parts.append(self.words.network(of: report))
        return parts.joined(separator: "\n\n")
    }

    private static func objectives(_ report: DrillReport) -> Table {
        Table(
            [.words("OBJECTIVE"), .numbers("LIMIT"), .numbers("MEASURED"), .words("RESULT")],
            rows: report.objectives.map { objective in
                [
                    self.words.name(of: objective.measure),
                    self.words.value(Double(objective.limit), of: objective.measure),
                    self.words.value(objective.value, of: objective.measure),
                    objective.isMet ? "met" : "NOT MET",
                ]
            }
        )
    }

    private static func rollbacks(_ waits: [DrillReport.RollbackWait]) -> Table {
        Table(
            [.words("ROLLBACK BESIDE")]
                + DrillWords.rollbackColumns.dropFirst().map {
                    .numbers(self.words[$0].uppercased())
                },
            rows: waits.map(self.words.cells)
        )
    }

    private static func timeline(_ report: DrillReport) -> Table {
        Table(
            [.numbers("TIME"), .words("EVENT")],
            rows: report.timeline.map { event in
                [
                    self.words.moment(event.at, in: report),
                    self.words.sentence(for: event, in: report),
                ]
            }
        )
    }

    private static func moves(_ report: DrillReport) -> Table {
        Table(
            [
                .words("CLIENTS OF"), .words("FROM"), .words("TO"), .numbers("CLIENTS"),
                .numbers("DOWNTIME"), .numbers("RETURNED"),
            ],
            rows: report.moves.map { move in
                [
                    move.region, self.words.name(ofNode: move.from, in: report),
                    self.words.name(ofNode: move.to, in: report), String(move.clients),
                    self.words.duration(milliseconds: move.downtime),
                    move.returned.map { self.words.moment($0, in: report) } ?? "no",
                ]
            }
        )
    }

    private static func nodes(_ report: DrillReport) -> Table {
        Table(
            [
                .words("NODE"), .words("REGION"), .numbers("ACKNOWLEDGED"), .numbers("FOUND"),
                .words("CHECKSUM"),
            ],
            rows: report.nodes.map { node in
                let digest = node.digest.isEmpty ? "none" : node.digest
                return [
                    node.name, node.region, String(report.writes.acknowledged),
                    String(node.found), node.isSame ? digest : "\(digest) differs",
                ]
            }
        )
    }
}
