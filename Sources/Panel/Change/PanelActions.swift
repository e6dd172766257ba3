/// Everything that forms can do.
enum PanelActions {
    static var all: [any PanelAction.Type] {
        [
            // Releasing.

            // Monitoring.

            // Administration.

            // People.
        ]
    }
}
