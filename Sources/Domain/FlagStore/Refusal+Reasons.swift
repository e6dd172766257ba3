internal import Flags

extension Refusal {
    /// The refusal for an organization that does not exist.
    package static func noOrganization(_ id: String) -> Refusal {
        Refusal(code: .notFound, message: .noOrganization(id))
    }

    static func noEnvironment(_ id: EnvironmentID) -> Refusal {
        Refusal(code: .notFound, message: .noEnvironment(id))
    }

    /// There is no such thing in what it would belong to.
    static func missing(_ what: Phrase, in place: some CustomStringConvertible) -> Refusal {
        Refusal(code: .notFound, message: .missingIn(what, place))
    }

    static func tooMany(_ what: Phrase, _ countMax: Int) -> Refusal {
        Refusal(code: .limitExceeded, message: .limitReached(countMax, what))
    }

    /// Runs a check of `Flags` and words its error as a refusal.
    static func checking<Checked>(
        _ check: () throws(FlagsError) -> Checked
    ) throws(Refusal) -> Checked {
        do {
            return try check()
        } catch {
            let code: Code = error.code == .limitExceeded ? .limitExceeded : .invalid
            throw Refusal(code: code, message: error.phrase)
        }
    }
}
