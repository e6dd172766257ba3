// Released fields that got new values later. A new field only needs `(since)`.

extension Organization {
    func formatLevel(ofFields level: UInt32) -> UInt32 {
        EmbeddedLogo(url: self.branding.logo) == nil ? level : max(level, FormatLevel.epochs)
    }
}

extension Guardrail {
    func formatLevel(ofFields level: UInt32) -> UInt32 {
        guard self.metric?.quantile != nil else { return level }
        return max(level, self.threshold == nil ? FormatLevel.fourth : FormatLevel.events)
    }
}

extension ExperimentPlan {
    func formatLevel(ofFields level: UInt32) -> UInt32 {
        self.plannedUnits > ExperimentLimits.unitsMax ? max(level, FormatLevel.events) : level
    }
}

extension SteeringCommand {
    /// Release aa2d5af counts only the fields that `known(at:)` removes.
    func formatLevel(ofFields level: UInt32) -> UInt32 {
        level == FormatLevel.events && self == self.known(at: FormatLevel.epochs)
            ? FormatLevel.epochs : level
    }
}

extension ChangePart {
    func formatLevel(ofFields level: UInt32) -> UInt32 { max(level, self.command.formatLevel) }
}

extension ClusterCommand {
    var formatLevel: UInt32 {
        switch self.kind {
        // Applied when every member knows it, to get to the level itself.
        case .raiseFormat: FormatLevel.first
        case .notifications(.incident(let incident)): max(FormatLevel.epochs, incident.formatLevel)
        case .revokeCertificates(.holder(let holder), _) where holder.hasPrefix("relay/"):
            FormatLevel.events
        case .correctTime, .notifications, .revokeCertificates, .signIn: FormatLevel.epochs
        }
    }
}
