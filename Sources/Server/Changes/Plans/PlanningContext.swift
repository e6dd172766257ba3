internal import BanderaClientProtocol
package import BanderaWire
package import FlagStore
package import Flags
package import Ledger
internal import Measurement
package import Service
package import TimeZones

/// The inputs of a plan, which any thread can use.
package struct PlanningContext: Sendable {
    private(set) var shared: SharedStore
    package let caller: Caller
    /// The cluster's time.
    package let now: Timestamp
    let node: NodeProfile
    /// The records, which hold at least the state; `nil` unless the request reads them.
    package var ledger: Ledger?
    /// The measurements of guardrails; `nil` if the caller shows them itself.
    var signals: (any SignalSource)?

    package init(store: SharedStore, caller: Caller, now: Timestamp, on node: NodeProfile) {
        self.shared = store
        self.caller = caller
        self.now = max(now, store.store.time)
        self.node = node
    }

    package init(store: FlagStore, caller: Caller, now: Timestamp, on node: NodeProfile) {
        self.init(store: SharedStore(store), caller: caller, now: now, on: node)
    }

    package init(_ context: ServiceContext) {
        self.init(store: context.store, caller: context.caller, now: context.now, on: context.node)
    }

    package var store: FlagStore { _read { yield self.shared.store } }
    var cluster: String { self.node.cluster }
    var timeZone: @Sendable (String) -> TimeZoneRules? { self.node.timeZone }
    var clientLevels: ClientLevels { self.node.clientLevels }
    /// The fingerprints of the identity providers, by organization.
    var providers: [String: String] { self.node.access.providers }

    /// The same context in another state.
    func with(_ store: FlagStore) -> PlanningContext {
        var context = self
        context.shared = SharedStore(store)
        return context
    }

    /// The time zone of an organization.
    package func zone(of organization: String) throws(Status) -> TimeZoneRules {
        let name = self.store.organization(organization)?.timeZone ?? ""
        guard let zone = name.isEmpty ? .utc : self.timeZone(name) else {
            throw Status(code: .failedPrecondition, message: .timeZoneMissing(name))
        }
        return zone
    }

    /// The context at the time of a schedule, for a request that compares the state with the one that it wants.
    ///
    /// - Parameters:
    ///   - source: that of the caller's sets for the same time which the request states again.
    ///   - kept: an environment that is read as it is now.
    func anticipating(
        _ terms: ChangeTerms,
        of organization: String,
        restating source: String? = nil,
        except kept: String = ""
    ) throws(Status) -> PlanningContext {
        guard !terms.at.isEmpty else { return self }
        let earlier = try self.schedules(
            before: terms,
            of: organization,
            restating: source,
            except: kept
        )
        return self.with(try self.outlook(after: earlier, for: nil).store)
    }

    /// The schedules that such a request is planned on.
    func schedules(
        before terms: ChangeTerms,
        of organization: String,
        restating source: String? = nil,
        except kept: String = ""
    ) throws(Status) -> [StoredChangeSet] {
        guard let schedule = try ScheduledTime(terms.at, of: organization, in: self) else {
            return []
        }
        return self.store.schedules(of: organization, until: schedule.time).filter {
            !$0.set.environments.contains(kept)
                && !(schedule.mayRepeat($0.set, by: self.caller) && $0.set.source == source)
        }
    }

    /// The outlook that a new schedule builds on, which must lack nothing.
    func outlook(
        after earlier: [StoredChangeSet],
        for parts: [ChangePart]?
    ) throws(Status) -> Outlook {
        let outlook = Outlook(self.store, after: earlier, for: parts)
        guard outlook.isCutShort else { return outlook }
        throw Status(
            Refusal(code: .limitExceeded, message: .tooManyListEdits(ChangeSetLimits.outlookIDsMax))
        )
    }

    /// The time of a schedule in a message: in the organization's zone, or in UTC if the node lacks that.
    func scheduledTime(_ time: Timestamp, of organization: String) -> Phrase {
        .scheduledTime(((try? self.zone(of: organization)) ?? .utc).text(time), time.rfc3339)
    }

    /// Runs a step of the state machine; its refusal says who has a missing right.
    func advising<Result>(
        on command: Command? = nil,
        _ step: () throws(Refusal) -> Result
    ) throws(Status) -> Result {
        do { return try step() } catch {
            throw Status(error, of: command, to: self.caller.authority, in: self.store)
        }
    }

    /// Refuses a caller who lacks a permission in an environment, and says who has it.
    package func demand(_ action: AccessAction, in environment: EnvironmentID) throws(Status) {
        let authority = self.caller.authority
        guard !authority.permits(action, in: environment) else { return }
        throw Status(authority.refusal(action, environment), to: authority, in: self.store)
    }
}
