internal import FlagStore
internal import Flags
internal import SQLite

extension LedgerTables {
    /// `totals` lists the count and the sum of each event of the phase, separated by spaces.
    ///
    /// From schema version 4 on, a semicolon and the numbers of the unit's timeline can follow. From version 5 on, two
    /// more parts can: `UnitRecord.storedDetails`, and the labels as a JSON array.
    static let experiments = """
        CREATE TABLE experiments (
            id INTEGER PRIMARY KEY,
            organization TEXT NOT NULL,
            environment TEXT NOT NULL,
            flag TEXT NOT NULL,
            revision INTEGER NOT NULL,
            document TEXT NOT NULL
        ) STRICT;

        CREATE TABLE experiment_losses (
            experiment INTEGER PRIMARY KEY,
            late_events INTEGER NOT NULL,
            dropped_events INTEGER NOT NULL
        ) STRICT;

        CREATE TABLE experiment_units (
            experiment INTEGER NOT NULL,
            unit INTEGER NOT NULL,
            arms INTEGER NOT NULL,
            totals TEXT NOT NULL,
            PRIMARY KEY (experiment, unit)
        ) STRICT, WITHOUT ROWID;

        """
}

extension Experiment: StoredObject {
    static let table = "experiments"
    static let columns = ["id", "organization", "environment", "flag", "revision"]
    static let keyCount = 1

    var values: [DatabaseValue] {
        [
            self.id.stored, self.environment.organization.databaseValue,
            self.environment.environment.databaseValue,
            self.flag.rawValue.databaseValue, self.revision.stored,
        ]
    }
}

extension Database {
    func write(_ effect: ExperimentEffect) throws {
        switch effect {
        case .changed(let experiment): try self.write(experiment)
        case .forgotten(let id): try self.removeExperiments(where: "id = ?", [id.stored])
        case .unitsRemoved(let id):
            try self.execute(
                sql: "DELETE FROM experiment_units WHERE experiment = ?",
                arguments: [id.stored]
            )
        case .observed(let id, let rows, let late, let dropped):
            try self.cachedStatement(
                sql: "INSERT OR REPLACE INTO experiment_losses VALUES (?, ?, ?)"
            )
            .execute(arguments: [id.stored, Int64(bitPattern: late), Int64(bitPattern: dropped)])
            let statement = try self.cachedStatement(
                sql: "INSERT OR REPLACE INTO experiment_units VALUES (?, ?, ?, ?)"
            )
            for row in rows {
                try statement.execute(arguments: [
                    id.stored, Int64(bitPattern: row.unit), Int(row.record.arms),
                    row.record.storedText,
                ])
            }
        }
    }

    /// Removes experiments with their observations.
    func removeExperiments(where condition: StaticString, _ arguments: StatementArguments) throws {
        for table in ["experiment_units", "experiment_losses"] {
            try self.execute(
                sql:
                    "DELETE FROM \(table) WHERE experiment IN (SELECT id FROM experiments WHERE \(condition))",
                arguments: arguments
            )
        }
        try self.execute(sql: "DELETE FROM experiments WHERE \(condition)", arguments: arguments)
    }

    /// All experiments, sorted by id.
    ///
    /// Their sums are computed again from the units.
    func experiments() throws -> [StoredExperiment] {
        try self.objects(Experiment.self).map { experiment in
            let damaged = DatabaseError.corrupt(
                "experiment \(experiment.id) has an invalid row"
            )
            guard (2...ExperimentLimits.armsMax).contains(experiment.plan.variations.count) else {
                throw damaged
            }
            var stored = StoredExperiment(experiment)
            let id: StatementArguments = [experiment.id.stored]
            let rows = try self.cursor(
                sql: "SELECT * FROM experiment_units WHERE experiment = ?",
                arguments: id
            )
            while let row = try rows.next() {
                guard let unit = try Observations.Row(row), stored.data.add(unit) != nil else {
                    throw damaged
                }
            }
            if let row = try self.row(
                sql: "SELECT * FROM experiment_losses WHERE experiment = ?",
                arguments: id
            ) {
                stored.data.lateEvents = UInt64(bitPattern: try row.integer("late_events"))
                stored.data.droppedEvents = UInt64(bitPattern: try row.integer("dropped_events"))
            }
            return stored
        }
    }
}

extension UnitRecord {
    fileprivate var storedText: String {
        func text(_ numbers: [UInt64]) -> String {
            numbers.map { String($0) }.joined(separator: " ")
        }
        var parts = [
            self.totals.map { String($0.count) + " " + String($0.sum) }.joined(separator: " ")
        ]
        if !self.timeline.isEmpty || self.clock != nil {
            parts.append(text(self.timeline.storedNumbers))
        }
        if self.clock != nil {
            parts += [
                text(self.storedDetails), Value.array(self.labels.all.map(Value.string)).json,
            ]
        }
        return parts.joined(separator: ";")
    }
}

extension Observations.Row {
    fileprivate init?(_ row: SQLite.Row) throws {
        let parts = try row.text("totals").split(
            separator: ";",
            maxSplits: 3,
            omittingEmptySubsequences: false
        )
        let numbers = parts[0].split(separator: " ")
        guard let arms = UInt16(exactly: try row.integer("arms")), numbers.count.isMultiple(of: 2)
        else { return nil }
        self.init(unit: UInt64(bitPattern: try row.integer("unit")), record: UnitRecord(arms: arms))
        for index in stride(from: 0, to: numbers.count, by: 2) {
            guard let count = UInt64(numbers[index]), let sum = Int64(numbers[index + 1]) else {
                return nil
            }
            self.record.totals.append(EventTotal(count: count, sum: sum))
        }
        func list(_ part: Substring) -> [UInt64]? {
            let words = part.split(separator: " ")
            let numbers = words.compactMap { UInt64($0) }
            return numbers.count == words.count ? numbers : nil
        }
        guard parts.count > 1 else { return }
        if parts.count == 2 || !parts[1].isEmpty {
            guard let timeline = list(parts[1]).flatMap(UnitTimeline.init(storedNumbers:)) else {
                return nil
            }
            self.record.timeline = timeline
        }
        guard parts.count > 2 else { return }
        guard parts.count == 4, let details = list(parts[2]), self.record.restore(details: details),
            case .array(let labels)? = try? JSONReader.value(String(parts[3]))
        else { return nil }
        self.record.labels = UnitLabels(
            texts: labels.map { if case .string(let text) = $0 { text } else { "" } }
        )
    }
}
