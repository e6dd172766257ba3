internal import Flags

/// Changes that wait for a time or for approvals.
extension Phrase {
    static let offUntilStart = Phrase(
        en:
            "flag {0} is on now, and this start date turns it off until {1}: to make a change later instead, schedule it (in the command line, with --at)",
        es:
            "el flag {0} está encendido, y esta fecha de inicio lo apaga hasta el {1}: para hacer un cambio más tarde, prográmalo (en la línea de comandos, con --at)"
    )
    static let alreadyProposed = Phrase(
        en: "you already proposed this change: it is the same proposal, {0}",
        es: "ya propusiste este cambio: es la misma propuesta, {0}"
    )
}
