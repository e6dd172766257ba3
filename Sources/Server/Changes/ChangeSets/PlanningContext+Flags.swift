package import BanderaClientProtocol
package import BanderaWire
internal import Declarative
internal import FlagStore
package import Flags
internal import Service

/// Steps that promotion, cloning and undoing share.
extension PlanningContext {
    /// An environment that exists, and whose flags the caller may read.
    func readable(_ name: String, of organization: String) throws(Status) -> EnvironmentID {
        let environment = EnvironmentID(organization: organization, environment: name)
        try self.demand(.readFlags, in: environment)
        guard self.store.hasEnvironment(environment) else { throw .noEnvironment(environment) }
        return environment
    }

    /// The names of an organization that the caller may read.
    func directory(of organization: String) -> NameDirectory {
        let readsTenancy = self.caller.authority.permits(.readTenancy, organization: organization)
        return NameDirectory(
            tenancy: readsTenancy ? self.store : nil,
            view: nil,
            organization: organization,
            language: .english
        )
    }

    /// A flag that is not archived; `nil` if there is no flag with the key.
    func liveFlag(_ key: FlagKey, in environment: EnvironmentID) throws(Status) -> Flag? {
        guard let flag = self.store.flag(environment, key)?.flag else { return nil }
        guard !flag.isArchived else {
            throw Status(
                Refusal(code: .illegalTransition, message: .unarchiveFirst(key, environment))
            )
        }
        return flag
    }

    /// The definition of a flag without the settings of its running experiment.
    func portableDefinition(of flag: Flag, in environment: EnvironmentID) -> FlagDefinition {
        var flag = flag
        if flag.release == nil, let id = flag.phase?.experiment,
            let running = self.store.experiment(id, of: environment.organization)?.experiment
        {
            flag.leave(running, keepsHoldout: false)
        }
        return flag.definition
    }
}

extension Flag {
    /// The change that must come before a flag that was rolled back can be turned on; empty for others.
    var reopening: [FlagPatch] {
        var patch = FlagPatch()
        patch.status = .draft
        return self.status == .rolledBack ? [patch] : []
    }
}

extension FlagDefinition {
    /// The fields that say how far, and to which users, a flag is released in its environment.
    static let localFields: [Flag.Field] = [
        .enabled, .status, .rollout, .overrides, .salt, .hashing, .weightsHashing,
    ]

    /// A disabled draft at 0 %.
    static func draft(_ key: FlagKey) -> FlagDefinition {
        var flag = FlagDefinition(key: key)
        flag.enabled = false
        flag.status = .draft
        flag.rollout = RolloutPercentage.none
        return flag
    }

    /// The writes that turn `present` into this definition, unless the flag changes meanwhile.
    package func writes(
        from present: FlagDefinition,
        at revision: Revision,
        in environment: EnvironmentID
    ) throws(Status) -> [WriteRequest] {
        do throws(FlagsError) {
            return try self.update(from: present, in: environment).map {
                WriteRequest(command: $0, basedOn: revision)
            }
        } catch {
            let flag = ChangedObject(.flag, self.key.rawValue).phrase
            throw .invalid(.aboutObject(flag, error.phrase))
        }
    }
}
