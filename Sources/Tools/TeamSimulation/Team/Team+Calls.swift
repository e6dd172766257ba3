internal import BanderaReleases
internal import FlagStore
internal import Flags

extension Team {
    /// A call of an operation; `nil` if there is nothing to use it on.
    func call(_ operation: Operation) -> Call? {
        let id = FlagID(
            name: self.chance(75) ? "production" : "staging",
            key: self.pick(["pay", "pay", "cart", "text", "text"])
        )
        let flag = self.world.present.flag(id)
        let environment = id.environmentPath
        func onFlag(_ method: String, _ path: String = "", _ body: Value = .null) -> Call? {
            flag == nil
                ? self.creation(of: id) : Call(operation, method, id.path + path, body, flag: id)
        }
        func onOrganization(_ method: String, _ path: String, _ body: Value = .null) -> Call {
            Call(operation, method, Self.organizationPath + path, body)
        }
        let person = self.pick(Self.people)
        switch operation {
        case .createFlag: return flag == nil ? self.creation(of: id) : nil
        case .updateFlag:
            return self.chance(10)
                ? self.rolloutOfImport(in: id.name) : onFlag("PATCH", "", self.patch(of: id))
        case .putFlag: return onFlag("PUT", "", self.definition(of: id))
        case .switchFlag:
            if flag?.isServing == true, self.chance(12) { self.queue += self.timedAccess(to: id) }
            return onFlag("POST", "/switch", self.switching())
        case .undoLast: return onOrganization("POST", "/undo")
        case .archiveFlag: return onFlag("POST", "/archive")
        case .deleteFlag:
            return self.any(
                of: FlagID.all.filter { self.world.present.flag($0)?.isArchived == true }
            ).map { Call(operation, "DELETE", $0.path, flag: $0) }
        case .cloneFlag:
            return id.key == "pay"
                ? onFlag(
                    "POST",
                    "/clone",
                    ["new_key": "cart", "all_environments": .bool(self.chance(30))]
                ) : nil
        case .restoreFlag:
            return self.lastChange(of: id).flatMap {
                onFlag("POST", "/restore", ["revision": "$\($0).revision"])
            }
        case .emergencyRollback: return onFlag("POST", "/emergency-rollback")
        case .setOverride: return onFlag("PUT", "/overrides", self.override())
        case .removeOverride:
            return self.any(of: flag?.targeting.overrides ?? []).flatMap {
                onFlag("DELETE", "/overrides")?.adding(
                    "level=\($0.level.rawValue)",
                    "subject=\($0.subject)"
                )
            }
        case .putSegment:
            return Call(
                operation,
                "PUT",
                "\(environment)/segments/beta",
                self.segment()
            )
        case .addToSegment, .removeFromSegment, .excludeFromSegment:
            return self.listEdit(operation, of: self.pick(Self.segments), in: environment)
        case .removeSegment: return Call(operation, "DELETE", "\(environment)/segments/beta")
        case .startRelease:
            return flag?.isServing == true ? onFlag("POST", "/release", self.releasePlan()) : nil
        case .retryRelease:
            let last = self.world.present.store.releases(in: id.environment, flag: FlagKey(id.key))?
                .first
            return last?.state == .rolledBack ? onFlag("POST", "/retry-release") : nil
        case .resubmit: return self.resubmission()
        case .controlRelease:
            guard let release = self.world.present.release(flag?.release) else { return nil }
            let action =
                release.state == .paused
                ? "resume" : self.pick(["approve", "approve", "approve", "skip", "pause", "abort"])
            return onFlag("POST", "/release/\(action)", ["step": .whole(release.step)])
        case .changeGuardrails:
            let guarded = FlagID.all.filter {
                self.world.present.release(self.world.present.flag($0)?.release)?.isGuarded == true
            }
            return self.any(of: guarded).map {
                Call(
                    operation,
                    "PUT",
                    "\($0.path)/release-guardrails",
                    ["guardrails": self.guardrails()],
                    flag: $0
                )
            }
        case .startExperiment: return onFlag("POST", "/experiment", ["goal": ["event": "order"]])
        case .stopExperiment:
            return self.any(of: FlagID.all.filter { self.world.present.flag($0)?.phase != nil }).map
            {
                Call(
                    operation,
                    "POST",
                    "\($0.path)/experiment/stop",
                    self.pick([[:], ["winner": "on"]]),
                    flag: $0
                )
            }
        case .makeChanges:
            return onOrganization(
                "POST",
                "/change-sets",
                ["changes": self.parts(beginningWith: id)]
            )
        case .promoteFlags: return self.promotion(of: self.pick(FlagID.keys))
        case .applyFile: return self.file()
        case .exportFile:
            if self.chance(50) { self.queue.append(self.application(ofExport: self.step)) }
            return Call(operation, "GET", "\(FlagID.all[0].environmentPath)/export")
        case .undo:
            let isLatest = self.world.journal.changes.values.contains { $0.last == self.step - 1 }
            return (isLatest ? self.step - 1 : self.lastChange(of: id)).map {
                onOrganization("POST", "/change-sets/$\($0).id/undo")
            }
        case .decideProposal:
            return self.openProposal().map {
                Call(operation, "POST", "\($0)/decision", ["approve": .bool(self.chance(90))])
            }
        case .commentOnProposal:
            return self.openProposal().map {
                Call(operation, "POST", "\($0)/comments", ["body": "Why now?"])
            }
        case .cancelChangeSet:
            let steps = self.world.journal.waiting.filter {
                self.world.present.changeSet($0.key)?.isWaiting == true
            }.map(\.value.step)
            return self.any(of: steps.sorted()).map {
                onOrganization("POST", "/change-sets/$\($0).id/cancel")
            }
        case .acknowledgeAlert:
            return self.any(of: self.world.journal.takenBack.values.sorted()).map {
                onOrganization("POST", "/alerts/$\($0).id/acknowledge")
            }
        case .putMember:
            let name = self.chance(10) ? person.prefix(1).uppercased() + person.dropFirst() : person
            let calls = self.joining(name, as: self.pick(Self.roles))
            self.queue.append(calls[1])
            return calls[0]
        case .removeMember: return onOrganization("DELETE", "/members/\(person)")
        case .signOutMember: return onOrganization("DELETE", "/members/\(person)/sessions")
        case .erasePerson:
            return self.any(of: Self.people.filter { self.world.roster.members[$0] == nil }).map {
                onOrganization("POST", "/erasures", ["name": .string($0)])
            }
        case .createToken:
            guard let role = self.world.roster.members[person], self.chance(60) else {
                return onOrganization(
                    "POST",
                    "/tokens",
                    ["id": "script-\(self.step)", "role": .string(self.pick(Self.roles).rawValue)]
                )
            }
            return self.joining(person, as: role)[1]
        case .revokeToken:
            return onOrganization("DELETE", "/tokens/\(self.pick(self.world.roster.valid))")
        case .invite: return onOrganization("POST", "/members/\(Self.people[1])/invitation", [:])
        case .withdrawInvitation:
            return onOrganization("DELETE", "/members/\(Self.people[1])/invitation")
        case .putOrganization:
            return onOrganization("PUT", "", ["time_zone": self.pick(["UTC", "America/Bogota"])])
        case .putEnvironment: return Call(operation, "PUT", environment, [:])
        case .updateEnvironment:
            return Call(operation, "PATCH", environment, ["approvals": self.pick([0, 0, 1, 1, 2])])
        case .removeEnvironment:
            self.queue.append(Call(.putEnvironment, "PUT", "/environments/acme/staging", [:]))
            return Call(operation, "DELETE", "/environments/acme/staging").adding(
                "confirm=acme/staging"
            )
        case .putPlan: return onOrganization("PUT", "/plans/PRO", [:])
        case .removePlan: return onOrganization("DELETE", "/plans/PRO")
        case .putCompany:
            return onOrganization("PUT", "/companies/bank", self.pick([[:], ["plan": "PRO"]]))
        case .removeCompany: return onOrganization("DELETE", "/companies/bank")
        case .putChannel:
            return onOrganization(
                "PUT",
                "/channels/team",
                [
                    "kind": "webhook", "url": "https://hooks.example/team",
                    "secret": "whsec_c2VjcmV0LW9mLXRoZS1zaW11bGF0ZWQtdGVhbQ==",
                ]
            )
        case .removeChannel: return onOrganization("DELETE", "/channels/team")
        case .testChannel: return onOrganization("POST", "/channels/team/test")
        case .saveReleasePlan:
            return onOrganization("PUT", "/release-plans/ours", ["plan": self.releasePlan()])
        case .removeReleasePlan: return onOrganization("DELETE", "/release-plans/ours")
        case .saveMetric:
            return onOrganization(
                "PUT",
                "/saved-metrics/orders",
                ["definition": "sum(order)"]
            )
        case .removeMetric: return onOrganization("DELETE", "/saved-metrics/orders")
        case .putEventSettings: return Call(operation, "PUT", "\(environment)/event-settings", [:])
        case .eraseEvents: return onOrganization("POST", "/event-erasures", ["users": self.users()])
        case .putCodeScan:
            return Call(operation, "PUT", "\(environment)/code-scans/shop", ["commit": "abc1234"])
        case .removeCodeScan: return Call(operation, "DELETE", "\(environment)/code-scans/shop")
        }
    }

    /// Takes over or moves a waiting change; the query states what the change would inherit.
    private func resubmission() -> Call? {
        let present = self.world.present
        let waiting = self.world.journal.waiting.sorted { $0.key < $1.key }.filter { id, request in
            request.call.operation != .stopExperiment
                && present.changeSet(id)?.isWaiting ?? (present.proposal(id)?.state == .open)
        }
        guard let request = self.any(of: waiting.suffix(6))?.value else { return nil }
        var call = Call(
            .resubmit,
            "POST",
            "\(Self.organizationPath)/change-sets/$\(request.step).id/resubmit"
        )
        if request.call.isProposal || self.chance(30) { call.query.append("proposal") }
        if request.call.isScheduled || self.chance(30) {
            call.query.append("at=\(self.pick([1, 3, 48]))h")
        }
        return call
    }

    /// One of the last steps that changed a flag.
    private func lastChange(of id: FlagID) -> Int? {
        self.any(of: self.world.journal.changes[id, default: []].suffix(4))
    }

    /// The path of one of the latest open proposals.
    private func openProposal() -> String? {
        let open = self.world.journal.waiting.sorted { $0.key < $1.key }.compactMap {
            id,
            request -> String? in
            guard let proposal = self.world.present.proposal(id), proposal.state == .open else {
                return nil
            }
            return "/environments/\(proposal.environment)/proposals/$\(request.step).id"
        }
        return self.any(of: open.suffix(4))
    }
}
