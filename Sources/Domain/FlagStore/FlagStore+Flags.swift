internal import BanderaReleases
internal import Flags

extension FlagStore {
    /// Whether restoring a revision undoes the completion of a flag; earlier releases refuse that.
    package var undoesCompletion: Bool { self.rules.undoesCompletion }

    /// The evaluation level whose operators flags and segments can use.
    var evaluationLevel: UInt32 { EvaluationLevel.newest(atFormat: self.cluster.format) }

    mutating func create(
        _ definition: FlagDefinition,
        in environment: EnvironmentID,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        // The environment is asked for piece by piece: holding it would make the store copy it.
        guard let count = self.states[environment]?.flags.count else {
            throw Refusal.noEnvironment(environment)
        }
        let complete = try Refusal.checking { () throws(FlagsError) in
            try definition.validated(at: self.evaluationLevel)
        }
        if let taken = self.flag(environment, complete.key)?.flag {
            let exists: Phrase = taken.isArchived ? .flagExistsArchived : .flagExists
            throw Refusal(
                code: .alreadyExists,
                message: exists(complete.key, environment)
            )
        }
        guard count < FlagsLimits.flagsPerEnvironmentMax else {
            throw Refusal(code: .limitExceeded, message: .tooManyFlags(environment, count))
        }
        try self.checkFlagQuota(of: environment.organization)
        try self.checkReferences(complete.targeting, of: complete.key, in: environment)
        var flag = Flag(
            creating: complete,
            time: self.time,
            actor: stamp.actor,
            revision: stamp.revision
        )
        if flag.changesValueOfDraft(since: nil, under: self.rules) {
            try stamp.authority.demand(.release, in: environment)
        }
        flag.settleDates(since: nil, at: self.time)
        self.states[environment]?.create(flag)
        self.noteChange(from: nil, to: flag, in: environment)
        let row = HistoryRow(
            environment: environment,
            revision: stamp.revision,
            time: self.time,
            actor: stamp.actor,
            action: .create,
            reason: stamp.reason,
            before: nil,
            after: flag,
            token: stamp.memberToken
        )
        return [.flag(row)]
    }

    mutating func update(
        _ key: FlagKey,
        in environment: EnvironmentID,
        with patch: FlagPatch,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        try self.checkReferences(patch, of: key, in: environment)
        let time = self.time
        let tenants = self.tenants
        let equality = self.equality
        let mayRelease = stamp.authority.permits(.release, in: environment)
        let reason = patch.reason.isEmpty ? stamp.reason : patch.reason
        let namesOthers = patch.prerequisites != nil || patch.rules != nil
        let keepsForced = self.rules.protectsForcedValues
        let undoesCompletion = self.undoesCompletion
        let level = self.evaluationLevel
        let movesGroups = self.movesGroups
        let carriesGroups = movesGroups && patch.rules == nil
        let row = try self.change(
            key,
            in: environment,
            stamp,
            reason: reason,
            namesOthers: namesOthers
        ) { (previous) throws(Refusal) in
            var flag = try Refusal.checking { () throws(FlagsError) in
                try patch.applied(to: previous, at: level)
            }
            if carriesGroups, previous.experiment != nil {
                flag.replaceMovedAudience(since: previous.audience)
            } else if carriesGroups, previous.targeting.hasGroups(following: patch.fields),
                !flag.carryGroups(from: previous)
            {
                throw Refusal(code: .limitExceeded, message: .tooManyPercentages(key))
            }
            if undoesCompletion, previous.status == .completed, flag.status != .completed {
                throw Refusal(code: .illegalTransition, message: .completionNeedsRollback(key))
            }
            try previous.status.checkTransition(to: flag.status)
            guard !equality.holds(flag, previous) else { return nil }
            if !mayRelease {
                try stamp.authority.demand(patch.accessAction(on: previous.status), in: environment)
            }
            if keepsForced {
                try flag.checkForced(since: previous, stamp.authority, in: environment)
            }
            if let release = previous.release {
                try flag.checkRelease(release, since: previous)
                if flag.status == .rolledBack { flag.release = nil }
                if flag.release != nil {
                    let running = tenants[environment.organization]?.releases[release]?.release
                    try running?.checkRest(
                        of: flag,
                        at: time,
                        movesGroups: movesGroups && patch.rules != nil
                    )
                }
            }
            flag.settleDates(since: previous, at: time)
            return (flag, HistoryAction(from: previous, to: flag))
        }
        guard let row else { return [] }
        guard row.before?.release != nil else { return [.flag(row)] }
        return [.flag(row)] + self.followRelease(of: row, ending: .rolledBack, stamp)
    }

    mutating func archive(
        _ key: FlagKey,
        in environment: EnvironmentID,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        if let dependent = self.states[environment]?.dependents.firstUser(of: key) {
            throw Refusal(code: .invalid, message: .flagIsPrerequisite(key, dependent))
        }
        let row = try self.change(
            key,
            in: environment,
            stamp,
            reason: stamp.reason,
            namesOthers: true
        ) { (previous) throws(Refusal) in
            var flag = previous
            flag.isArchived = true
            flag.release = nil
            if previous.status != .draft { try stamp.authority.demand(.release, in: environment) }
            return (flag, .archive)
        }
        guard let row else { return [] }
        return [.flag(row)] + self.followRelease(of: row, ending: .aborted, stamp)
    }

    /// Makes a flag what it was; its key, salt and attribute to bucket by stay, so that nobody is
    /// moved, and so do overrides that the caller could not put.
    ///
    /// From format level 2 on that takes it out of the archive, too, switched off: whoever wants it on
    /// says so. Earlier releases refuse it.
    mutating func restore(
        _ key: FlagKey,
        in environment: EnvironmentID,
        to definition: FlagDefinition,
        from revision: Revision,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        var named = definition
        named.key = key
        let complete = try Refusal.checking { () throws(FlagsError) in
            try named.validatedInAnyStatus(at: self.evaluationLevel)
        }
        try self.checkReferences(complete.targeting, of: key, in: environment)
        try self.checkVariations(complete.variations, of: key, in: environment)
        guard revision < stamp.revision else {
            throw Refusal(code: .invalid, message: .futureRevision(revision, key))
        }
        let mayBeArchived = self.rules.restoresArchivedFlags
        if mayBeArchived, self.flag(environment, key)?.flag.isArchived == true {
            try self.checkFlagQuota(of: environment.organization)
        }
        let time = self.time
        let equality = self.equality
        let keepsForced = self.rules.protectsForcedValues
        let undoesCompletion = self.undoesCompletion
        let reason = stamp.reason.isEmpty ? "restored from revision \(revision)" : stamp.reason
        let row = try self.change(
            key,
            in: environment,
            stamp,
            reason: reason,
            namesOthers: true,
            mayBeArchived: mayBeArchived
        ) { (previous) throws(Refusal) in
            try previous.checkRestoring(complete, from: revision, undoesCompletion)
            var flag = previous
            try flag.restore(complete, stamp.authority, in: environment)
            if keepsForced {
                try flag.checkForced(since: previous, stamp.authority, in: environment)
            }
            flag.release = nil
            if previous.isArchived { (flag.isArchived, flag.enabled) = (false, false) }
            guard !equality.holds(flag, previous) else { return nil }
            try Refusal.checking { () throws(FlagsError) in
                _ = try FlagDefinition(flag).validatedInAnyStatus()
            }
            flag.settleDates(since: previous, at: time)
            return (flag, .rollback)
        }
        guard let row else { return [] }
        if row.before?.isArchived == true { return [.flag(row)] }
        return [.flag(row)] + self.followRelease(of: row, ending: .rolledBack, alerts: false, stamp)
            + self.raise(
                .rollback,
                of: row,
                Alert.message(restoring: key, in: environment, to: revision, stamp),
                stamp
            )
    }
}

extension FlagStore.EnvironmentState {
    fileprivate mutating func create(_ flag: Flag) {
        self.add(FlagStore.StoredFlag(compiled: CompiledFlag(flag)))
        self.noteReferences(from: nil, to: flag)
    }
}

extension Flag {
    /// Refuses to make it what it was at `revision` when its life cannot go back there.
    fileprivate func checkRestoring(
        _ complete: FlagDefinition,
        from revision: Revision,
        _ undoesCompletion: Bool
    ) throws(Refusal) {
        guard undoesCompletion || self.status != .completed || complete.status == .completed else {
            throw Refusal(code: .illegalTransition, message: .flagCompleted(self.key))
        }
        guard revision >= self.createdRevision else {
            throw Refusal(
                code: .invalid,
                message: .flagCreatedLater(self.key, self.createdRevision, revision)
            )
        }
        // A flag that was rolled back or completed may return to any earlier status.
        if self.status != .rolledBack, self.status != .completed {
            try self.status.checkTransition(to: complete.status)
        }
    }

    /// Takes over what a definition says, as far as an earlier state can come back.
    ///
    /// Refused when an override that the caller could not remove would have to go, since the
    /// earlier state lacks its variation.
    fileprivate mutating func restore(
        _ definition: FlagDefinition,
        _ authority: Authority,
        in environment: EnvironmentID
    ) throws(Refusal) {
        func isKept(_ override: Override) -> Bool {
            !authority.permits(override.accessAction, in: environment)
        }
        let kept = self.targeting.overrides.filter { isKept($0) }
        for override in kept
        where !definition.variations.contains(where: { $0.name == override.variation }) {
            throw Refusal(
                code: .permissionDenied,
                message: .overrideBlocksRestore(self.key, override.variation, override.level.phrase)
            )
        }
        var restored = definition
        // With another salt, one of the two states is that of an experiment, which has no hashings.
        if !definition.salt.isSame(as: self.salt) {
            restored.targeting.hashing = self.targeting.hashing
            restored.targeting.weightsHashing = self.targeting.weightsHashing
        }
        (restored.key, restored.salt, restored.bucketBy) = (self.key, self.salt, self.bucketBy)
        self.definition = restored
        self.targeting.overrides.removeAll { override in
            isKept(override) || kept.contains { $0.hasPlace(of: override) }
        }
        self.targeting.overrides = (self.targeting.overrides + kept).sorted { $0.precedes($1) }
    }
}
