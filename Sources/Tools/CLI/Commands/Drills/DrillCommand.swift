internal import ArgumentParser
internal import Drills

/// The command `bandera drill`.
struct DrillCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "drill",
        abstract: "Rehearse failures of the cluster, and check that its promises hold.",
        discussion: """
            A drill writes, evaluates and receives changes in every region, lets nodes fail, and \
            compares what was acknowledged with what every node and every client has afterwards.

            Faults end by themselves, also when the drill is killed. They need "drills": true in \
            the configuration of every node, which 'cluster/up' and 'bandera demo' set.
            """,
        subcommands: [List.self, DrillRunCommand.self, DrillReportCommand.self]
    )

    /// The command `bandera drill list`.
    struct List: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List the drills of the program.",
            discussion: "JSON fields: drills (name, title, hypothesis, faults)."
        )

        @OptionGroup var output: OutputOptions

        func run() throws {
            let format = try self.output.format()
            let document = DrillRendering.document(try DrillFiles.all())
            StandardStreams.output(document.rendered(format))
        }
    }
}
