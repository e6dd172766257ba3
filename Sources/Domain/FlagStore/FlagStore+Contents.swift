internal import BanderaReleases
internal import BanderaUsage
internal import Flags

extension FlagStore {
    /// Restores what `contents()` gave.
    ///
    /// What is found by what is stored is made again; of releases that have ended and of alerts no
    /// more are taken than are kept.
    package init(
        restoring contents: FlagStoreContents,
        limits: FlagStoreLimits = FlagStoreLimits()
    ) {
        self.init(limits: limits)
        self.applied = contents.applied
        self.time = contents.time
        self.cluster = contents.cluster
        self.dropped = contents.dropped
        self.restoreTenants(contents)
        self.restorePlaces(contents)
        for alert in contents.alerts.sorted(by: { $0.id < $1.id }) { _ = self.keep(alert) }
        // In the order in which they ended; those that run are not dropped.
        for release in contents.releases.sorted(by: { ($0.revision, $0.id) < ($1.revision, $1.id) })
        { _ = self.store(release) }
        for proposal in contents.proposals.sorted(by: {
            ($0.revision, $0.id) < ($1.revision, $1.id)
        }) { _ = self.store(proposal) }
        for stored in contents.changeSets.sorted(by: { $0.set.revision < $1.set.revision }) {
            _ = self.changeSets.store(stored)
        }
        for stored in contents.experiments.sorted(by: {
            $0.experiment.revision < $1.experiment.revision
        }) { _ = self.store(stored) }
        self.sessions = SessionTable(restoring: contents.sessions)
    }

    private mutating func restoreTenants(_ contents: FlagStoreContents) {
        for organization in contents.organizations {
            self.tenants[organization.id] = Tenant(organization: organization)
            self.noteWriteQuota(nil, organization.quotas)
            self.noteHost(nil, organization)
        }
        for plan in contents.plans { self.tenants[plan.organization]?.plans[plan.id] = plan }
        for company in contents.companies {
            self.tenants[company.organization]?.companies[company.id] = company
        }
        for member in contents.members {
            self.tenants[member.organization]?.members[member.name] = member
        }
        for window in contents.windows {
            self.tenants[window.organization]?.window = window.window
        }
        for stored in contents.marks {
            let marks = stored.marks
            self.tenants[marks.organization]?.marks[marks.table, default: MarkTable()].add(stored)
        }
        for token in contents.tokens { self.tokens.set(token) }
        for signIn in contents.signIns { self.signIns.insert(signIn) }
        for resource in contents.resources { _ = self.keep(resource) }
    }

    private mutating func restorePlaces(_ contents: FlagStoreContents) {
        for environment in contents.environments {
            self.states[environment.id] = EnvironmentState(environment: environment)
            self.noteApprovals(nil, environment)
            self.tenants[environment.id.organization]?.environments.append(
                environment.id.environment
            )
        }
        for placed in contents.segments {
            let segment = placed.segment
            let stored = StoredSegment(compiled: CompiledSegment(segment))
            self.states[placed.environment]?.setSegment(segment.key, stored)
            self.states[placed.environment]?.segmentUsers.replace(
                [],
                by: segment.definition.segmentKeys,
                of: .segment(segment.key)
            )
        }
        var rest = contents.flags[...]
        while let environment = rest.first?.environment {
            let run = rest.prefix { $0.environment == environment }
            self.restoreFlags(run.map(\.flag), in: environment)
            rest.removeFirst(run.count)
        }
        for scan in contents.codeScans {
            self.setCodeScan(scan, of: scan.repository, in: scan.environment)
        }
        for events in contents.uncounted {
            self.states[events.environment]?.uncounted = events.causes
        }
        for removal in contents.removals {
            self.states[removal.environment]?.lastRemoval = removal.revision
        }
        for totals in contents.totals {
            self.states[totals.environment]?.totals[totals.flag] = totals
            self.tenants[totals.environment.organization]?.users.merge(totals.sketch())
        }
    }

    /// Adds flags together, because finding their environment and tenant costs as much as adding one.
    private mutating func restoreFlags(_ flags: [Flag], in environment: EnvironmentID) {
        guard var state = self.states[environment] else { return }
        for flag in flags {
            state.add(StoredFlag(compiled: CompiledFlag(flag)))
            state.noteReferences(from: nil, to: flag)
            self.noteDates(from: nil, to: flag, in: environment)
            self.noteEarlyDates(of: flag, in: environment)
        }
        self.states[environment] = state
        self.count(
            unarchived: flags.count { !$0.isArchived },
            serving: flags.count(where: \.isServing),
            in: environment
        )
    }

    /// Everything in the store.
    package func contents() -> FlagStoreContents {
        let environments = self.environments()
        let tenants = self.tenants.values.sorted { $0.organization.id < $1.organization.id }
        return FlagStoreContents(
            applied: self.applied,
            time: self.time,
            cluster: self.cluster,
            organizations: self.organizations,
            environments: environments,
            plans: self.plans(),
            companies: self.companies(),
            flags: environments.flatMap { environment in
                (self.flags(in: environment.id, includeArchived: true) ?? [])
                    .map { .init(environment: environment.id, flag: $0.flag) }
            },
            members: self.members(),
            tokens: self.tokens(),
            signIns: self.signIns.all,
            resources: self.resources.values.flatMap(\.values).flatMap(\.values).sorted {
                $0.path.lexicographicallyPrecedes($1.path)
            },
            codeScans: environments.flatMap { self.codeScans(in: $0.id) },
            experiments: tenants.flatMap(\.experiments.sorted).sorted {
                $0.experiment.id < $1.experiment.id
            },
            segments: environments.flatMap { environment in
                (self.segments(in: environment.id) ?? [])
                    .map { .init(environment: environment.id, segment: $0) }
            },
            releases: tenants.flatMap { $0.releases.values.map(\.release) }
                .sorted { $0.id < $1.id },
            alerts: tenants.flatMap { Array($0.alerts.values) }.sorted { $0.id < $1.id },
            proposals: tenants.flatMap { Array($0.proposals.values) }.sorted { $0.id < $1.id },
            changeSets: self.changeSets.sets.values.flatMap(\.values).sorted {
                $0.set.id < $1.set.id
            },
            totals: environments.flatMap { self.totals(in: $0.id) },
            windows: tenants.compactMap { tenant in
                tenant.window.map { .init(organization: tenant.organization.id, window: $0) }
            },
            dropped: self.dropped,
            marks: tenants.flatMap { tenant in
                EventMarks.Table.allCases.flatMap { tenant.marks[$0]?.all ?? [] }
            },
            uncounted: environments.map {
                UncountedEvents(environment: $0.id, causes: self.uncountedEvents(in: $0.id))
            }.filter { !$0.causes.isEmpty },
            removals: environments.map {
                LastRemoval(in: $0.id, at: self.states[$0.id]?.lastRemoval ?? .zero)
            }.filter { $0.revision > .zero },
            sessions: self.sessions.all
        )
    }

    /// A digest of everything in the store: equal on nodes that hold the same.
    package func stateHash() -> UInt64 { self.contents().stateHash() }
}
