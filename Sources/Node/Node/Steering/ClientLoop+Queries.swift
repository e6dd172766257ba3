internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Service

extension ClientLoop {
    /// Runs the Prometheus queries of a write, and passes on the warnings; ends the call if one is invalid.
    func checkQueries(
        of write: WriteRequest,
        for call: any ServiceCall,
        then proceed: @escaping ([Phrase]) throws(Status) -> Void
    ) {
        let (signals, command) = (self.surroundings.signals, write.command)
        let answer = self.awaitAnswer(
            to: call,
            about: command.organization,
            among: signals.checks,
            otherwise: .tooManyChecks
        ) { (warnings: Result<[Phrase], Status>) in
            do throws(Status) {
                try proceed(try warnings.get())
            } catch {
                self.refuse(call, write, with: error)
            }
        }
        guard let answer else { return }
        // The write needs the rest of the caller's time.
        let milliseconds = min(
            SteeringLimits.queryTimeoutMilliseconds,
            Int(max(1, call.millisecondsRemaining / 2))
        )
        Task {
            do throws(Status) {
                let warnings = try await signals.checkQueries(of: command, within: milliseconds)
                answer.fulfil { .success(warnings) }
            } catch {
                answer.fulfil { .failure(error) }
            }
        }
    }
}

extension Status {
    fileprivate static let tooManyChecks = Status(
        code: .unavailable,
        message: Phrase(
            en: "too many Prometheus queries are being checked; try again",
            es: "se están revisando demasiadas consultas de Prometheus; vuelve a intentarlo"
        ),
        detail: ErrorDetail(
            reason: "OVERLOADED",
            retryAfterMilliseconds: NodeLimits.recordReadRetryMilliseconds
        )
    )
}
