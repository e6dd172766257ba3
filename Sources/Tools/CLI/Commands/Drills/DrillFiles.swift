internal import Declarative
internal import Drills
internal import Flags

/// The descriptions of drills: those of the program, and files.
enum DrillFiles {
    /// The files of `cluster/drills`, in the order of a game day.
    static let builtIn: [[UInt8]] = [
        PackageResources.leader_kill_yaml,
        PackageResources.leader_pause_yaml,
        PackageResources.leader_transfer_yaml,
        PackageResources.isolate_yaml,
        PackageResources.isolate_outgoing_yaml,
        PackageResources.isolate_incoming_yaml,
        PackageResources.region_partition_yaml,
        PackageResources.broken_link_yaml,
        PackageResources.distant_leader_kill_yaml,
        PackageResources.packet_loss_yaml,
        PackageResources.region_loss_yaml,
        PackageResources.minority_yaml,
        PackageResources.majority_loss_yaml,
        PackageResources.rolling_restart_yaml,
        PackageResources.slow_disk_yaml,
        PackageResources.full_disk_yaml,
        PackageResources.wrong_clock_yaml,
        PackageResources.certificate_expiry_yaml,
        PackageResources.reconnect_storm_yaml,
        PackageResources.relay_kill_yaml,
        PackageResources.rollback_reach_yaml,
        PackageResources.slow_watchers_yaml,
        PackageResources.noisy_tenant_yaml,
        PackageResources.snapshot_rejoin_yaml,
        PackageResources.corrupt_log_yaml,
    ]

    /// How many times slower a development build runs, roughly.
    private static let developmentSlowdown = 5

    /// The drills that the program has, with a load that its build can carry.
    static func all(
        _ objectives: DrillObjectives = .standard,
        build: BuildKind = .current
    ) throws(CommandFailure) -> [DrillPlan] {
        var plans: [DrillPlan] = []
        for bytes in Self.builtIn {
            let file = try CommandFailure.catching {
                try DeclarativeFile.parse(bytes, path: "a drill of the program")
            }
            var plan = try self.plan(file, objectives)
            if build == .development {
                plan.load.watchers /= Self.developmentSlowdown
                plan.load.changes /= Self.developmentSlowdown
            }
            plans.append(plan)
        }
        return plans
    }

    /// The drills that arguments name: `all`, a drill of the program, or a file.
    static func named(
        _ names: [String],
        _ objectives: DrillObjectives
    ) throws(CommandFailure) -> [DrillPlan] {
        let builtIn = try self.all(objectives)
        var plans: [DrillPlan] = []
        for name in names {
            if name == "all" {
                plans += builtIn
            } else if let plan = builtIn.first(where: { $0.name == name }) {
                plans.append(plan)
            } else if name.contains(".") || name.contains("/") {
                plans.append(try self.plan(.read(name), objectives))
            } else {
                throw .usage(
                    "there is no drill '\(name)'",
                    next: "'bandera drill list' shows all drills; the name of a file ends in .yaml"
                )
            }
        }
        return plans
    }

    /// The objectives in a file, which take the place of the standard ones.
    static func objectives(_ path: String?) throws(CommandFailure) -> DrillObjectives {
        guard let path else { return .standard }
        let file = try DeclarativeFile.read(path)
        let node = FileNode(
            .object([FileNode.Member(name: "objectives", line: file.root.line, node: file.root)]),
            line: file.root.line
        )
        var reading = FileItem(node, at: "", of: path)
        let objectives = reading.read { (document) throws(FlagsError) in
            try DrillObjectives(changing: .standard, by: document)
        }
        guard let objectives else { throw CommandFailure(.file(reading.problems)) }
        return objectives
    }

    private static func plan(
        _ file: DeclarativeFile,
        _ objectives: DrillObjectives
    ) throws(CommandFailure) -> DrillPlan {
        var reading = FileItem(file.root, at: "", of: file.path)
        let plan = reading.read { (document) throws(FlagsError) in
            try DrillPlan(document: document, standard: objectives)
        }
        guard let plan else { throw CommandFailure(.file(reading.problems)) }
        return plan
    }
}
