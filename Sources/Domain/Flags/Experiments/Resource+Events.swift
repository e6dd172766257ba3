extension Resource {
    /// The kind of an environment's settings for raw events; they are removed with it.
    package static let eventSettingsKind = "event_settings"
}
