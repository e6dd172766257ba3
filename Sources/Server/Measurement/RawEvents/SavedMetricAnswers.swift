package import BanderaClientProtocol
package import BanderaWire
internal import Events
package import Experiments
internal import FlagStore
package import Flags
package import Service

extension SavedMetricsRequest: ServedRequest {
    package func answer(in context: ServiceContext) throws(Status) -> SavedMetricsResponse {
        guard context.store.organization(self.organization) != nil else {
            throw Status(code: .notFound, message: .metricsOfNobody(self.organization))
        }
        return SavedMetricsResponse(metrics: context.store.savedMetrics(of: self.organization))
    }
}

extension SaveMetricRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> WriteResponse {
        guard (1...60).contains(self.name.count),
            self.name.allSatisfy("abcdefghijklmnopqrstuvwxyz0123456789_-".contains)
        else { throw .invalid(.invalidMetricName(TextRules.quoted(self.name))) }
        let metric: FlagMetric
        do throws(FlagsError) {
            metric = try context.store.metricDefinitions(of: self.organization).resolve(
                try FlagMetric(text: self.definition)
            )
            try TextRules.checkText(self.description, .metricDescription, bytesMax: 1_000)
        } catch {
            throw .invalid(error.phrase)
        }
        let others = context.store.resources(EventKind.metric, of: self.organization).count {
            $0.name != self.name
        }
        guard others < EventLimits.savedMetricsMax else {
            throw Status(
                Refusal(
                    code: .limitExceeded,
                    message: .tooManySavedMetrics(EventLimits.savedMetricsMax)
                )
            )
        }
        let content = Value.document([
            "definition": .string(metric.text), "description": .text(self.description),
        ])
        let edit = ResourceEdit(
            resource: Resource(kind: EventKind.metric, name: self.name, content: content),
            isUnconditional: true
        )
        return try await context.write(
            ResourceChange([edit], of: self.organization, needing: .release),
            reason: self.reason,
            isDryRun: self.isDryRun
        )
    }
}

extension RemoveMetricRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> WriteResponse {
        guard
            let present = context.store.resource(EventKind.metric, self.name, of: self.organization)
        else {
            throw Status(code: .notFound, message: .noSavedMetric(TextRules.quoted(self.name)))
        }
        let edit = ResourceEdit(resource: present, isRemoval: true, isUnconditional: true)
        return try await context.write(
            ResourceChange([edit], of: self.organization, needing: .release),
            reason: self.reason,
            isDryRun: self.isDryRun
        )
    }
}

extension FlagStore {
    fileprivate func savedMetrics(of organization: String) -> [SavedMetric] {
        self.resources(EventKind.metric, of: organization).compactMap { resource in
            guard let reader = try? DocumentReader(opening: resource.content, "a metric"),
                let definition = try? reader.text("definition")
            else { return nil }
            return SavedMetric(
                name: resource.name,
                definition: definition,
                description: (try? reader.text("description")) ?? ""
            )
        }
    }

    package func metricDefinitions(of organization: String) -> SavedMetrics {
        SavedMetrics(self.savedMetrics(of: organization).map { ($0.name, $0.definition) })
    }

    /// The command with definitions in place of saved metrics; `nil` if it refers to none.
    package func resolvingMetrics(in command: Command) throws(FlagsError) -> Command? {
        let resolved: Command
        switch command {
        case .startRelease(let environment, let key, var plan):
            plan.guardrails = try self.metricDefinitions(of: environment.organization).resolve(
                plan.guardrails
            )
            resolved = .startRelease(environment, key, plan)
        case .tenancy(let tenancy):
            let kind: TenancyCommand.Kind
            switch tenancy.kind {
            case .startExperiment(let environment, let key, let plan):
                let whole = try self.metricDefinitions(of: environment.organization).resolve(plan)
                kind = .startExperiment(environment, key, whole)
            case .changeGuardrails(let environment, let key, let guardrails, let requireProof):
                let whole = try self.metricDefinitions(of: environment.organization).resolve(
                    guardrails
                )
                kind = .changeGuardrails(environment, key, whole, requireProof: requireProof)
            default: return nil
            }
            resolved = .tenancy(TenancyCommand(kind: kind))
        default: return nil
        }
        return resolved == command ? nil : resolved
    }
}
