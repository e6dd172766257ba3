internal import Flags

extension HistoryAction {
    /// Its name in Spanish messages; English ones have the raw value.
    var spanish: String {
        switch self {
        case .create: "creación"
        case .update: "cambio"
        case .enable: "encendido"
        case .disable: "apagado"
        case .rolloutUpdate: "cambio de porcentaje"
        case .pause: "pausa"
        case .resume: "activación"
        case .complete: "finalización"
        case .rollback: "restauración"
        case .archive: "archivado"
        case .reopen: "reapertura"
        case .emergencyRollback: "rollback de emergencia"
        case .scheduleStart: "fecha de inicio"
        case .scheduleEnd: "fecha de fin"
        case .overrideSet: "override definido"
        case .overrideRemove: "override quitado"
        case .releaseStart: "inicio de lanzamiento"
        case .releaseStep: "paso de lanzamiento"
        case .releaseApprove: "aprobación de paso"
        case .releasePause: "pausa de lanzamiento"
        case .releaseResume: "reanudación de lanzamiento"
        case .releaseSkip: "paso adelantado"
        case .releaseAbort: "lanzamiento abortado"
        case .releaseComplete: "fin de lanzamiento"
        case .remove: "eliminación"
        case .revoke: "revocación"
        case .acknowledge: "confirmación"
        }
    }
}
