internal import BanderaWire
internal import CServiceMessages
internal import Flags

extension NotificationChange {
    /// Sets the command of a write request.
    func fill(_ message: inout Bandera__V1__WriteRequest, in arena: Arena) {
        switch self {
        case .sender(let sender):
            message.command_case = BANDERA__V1__WRITE_REQUEST__COMMAND_NOTIFICATION_SENDER
            message.notification_sender = sender.build(in: arena)
        case .progress(let progress):
            message.command_case = BANDERA__V1__WRITE_REQUEST__COMMAND_NOTIFICATION_PROGRESS
            message.notification_progress = progress.build(in: arena)
        case .incident(let incident):
            message.command_case = BANDERA__V1__WRITE_REQUEST__COMMAND_INCIDENT
            message.incident = incident.build(in: arena)
        }
    }
}
