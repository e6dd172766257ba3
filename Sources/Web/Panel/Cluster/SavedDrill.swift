package import Drills

/// A drill report in the node's folder of reports.
package struct SavedDrill: Sendable {
    /// The name of the file, without its extension.
    let name: String
    let report: DrillReport
    let json: [UInt8]

    package init(name: String, report: DrillReport, json: [UInt8]) {
        self.name = name
        self.report = report
        self.json = json
    }
}
