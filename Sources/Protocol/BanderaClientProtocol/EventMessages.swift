package import Flags

/// The rows that a node reads from its disk; `events.proto` describes the cases.
package enum EventReading: String, Hashable, Sendable, CaseIterable {
    case gaps, newest, oldest, arrivals, members, outcomes
}

/// The kinds of the resources of raw events, and of their rows in the history.
package enum EventKind {
    package static let settings = Resource.eventSettingsKind
    package static let erasure = "event_erasure"
    package static let metric = "metric"
}

/// A problem of an engine that still takes events; the most urgent one first.
package enum EngineWarning: String, Hashable, Sendable, CaseIterable {
    case replicas, deletions, encoding
    case unknownEvents = "unknown_events"
    case lostEvents = "lost_events"

    var problem: Phrase {
        switch self {
        case .replicas: .engineReplicaFails
        case .deletions: .engineDeletionsWait
        case .encoding: .engineLacksUnicode
        case .unknownEvents: .engineHasUnknownEvents
        case .lostEvents: .engineHasLostEvents
        }
    }
}

extension EventIncident {
    /// The known causes; `events.proto` describes them.
    package enum Cause: String, Hashable, Sendable, CaseIterable {
        case nodeLost = "node_lost"
        case engineLost = "engine_lost"
        case engineChanged = "engine_changed"
    }

    fileprivate var warning: Phrase {
        let cause: Phrase =
            switch Cause(rawValue: self.cause) {
            case .nodeLost: .eventNodeLost
            case .engineLost: .eventEngineLost
            case .engineChanged: .eventEngineChanged
            case nil: .verbatim(self.cause)
            }
        return .eventsMayBeMissing(self.time.rfc3339, cause)
    }
}

extension EventGaps {
    /// No gaps.
    package static let none = EventGaps(silentNodes: [], lost: 0, undelivered: 0)

    /// A sentence for each gap.
    package var warnings: [Phrase] {
        self.silentNodes.map { Phrase.silentNode($0.node, $0.problem) }
            + (self.lost > 0 ? [.lostEvents(self.lost)] : [])
            + (self.undelivered > 0 ? [.undeliveredEvents(self.undelivered)] : [])
            + self.incidents.map(\.warning)
    }
}

extension SavedMetricsRequest {
    /// A token of one environment can start experiments, so it can read the metrics too.
    package func question(own: Authority) -> AccessQuestion {
        AccessQuestion(.readUsage, organization: self.organization, environment: own.environment)
    }
}

extension PutEventSettingsRequest: ResourceWrite {
    package func document(of answer: WriteResponse) -> WriteAnswer {
        WriteAnswer(
            "put",
            EventKind.settings,
            self.environment.description,
            isDryRun: self.isDryRun,
            answer
        )
    }
}

extension EraseEventsRequest: ResourceWrite {
    package func document(of answer: WriteResponse) -> WriteAnswer {
        WriteAnswer("erase", "events", self.organization, isDryRun: self.isDryRun, answer)
    }
}

extension SaveMetricRequest: ResourceWrite {
    package func document(of answer: WriteResponse) -> WriteAnswer {
        WriteAnswer("save", EventKind.metric, self.name, isDryRun: self.isDryRun, answer)
    }
}

extension RemoveMetricRequest: ResourceWrite {
    package func document(of answer: WriteResponse) -> WriteAnswer {
        WriteAnswer("remove", EventKind.metric, self.name, isDryRun: self.isDryRun, answer)
    }
}

extension Phrase {
    fileprivate static let silentNode = Phrase(
        en: "the events of node {0} may be missing: {1}",
        es: "pueden faltar los eventos del nodo {0}: {1}"
    )
    fileprivate static let lostEvents = Phrase(
        en:
            "{0} events of this environment were lost to a quota, a full disk or a full buffer, or rejected by the engine",
        es:
            "se perdieron {0} eventos de este entorno por una cuota, un disco lleno o un búfer lleno, o porque el motor los rechazó"
    )
    fileprivate static let eventsMayBeMissing = Phrase(
        en: "events before {0} may be missing: {1}",
        es: "pueden faltar eventos anteriores a {0}: {1}"
    )
    fileprivate static let eventNodeLost = Phrase(
        en: "a node or its file of events was lost",
        es: "se perdió un nodo o su archivo de eventos"
    )
    fileprivate static let eventEngineLost = Phrase(
        en: "the event engine was restored or replaced",
        es: "el motor de eventos se restauró o se reemplazó"
    )
    fileprivate static let eventEngineChanged = Phrase(
        en: "they are in an event engine that the nodes no longer use",
        es: "están en un motor de eventos que los nodos ya no usan"
    )
    fileprivate static let undeliveredEvents = Phrase(
        en: "{0} events wait for their delivery to the engine, and are not included yet",
        es: "{0} eventos esperan su entrega al motor y aún no están incluidos"
    )
}

extension ExportEventsRequest {
    /// The media type of the file.
    package var mediaType: String {
        self.isCSV ? "text/csv; charset=utf-8" : "application/x-ndjson"
    }

    package var isCSV: Bool { self.format.lowercased() == "csv" }
}
