internal import Flags

extension Phrase {
    static let noSuchApplication = Phrase(
        en: "no application named {0} subscribes to {1}; check the name in the whole list",
        es:
            "ninguna aplicación llamada {0} está suscrita a {1}; revisa el nombre en la lista completa"
    )
    static let tokenInUse = Phrase(
        en:
            "this cuts off connected subscribers, which keep their last flags and get no rollback until they have another token. Subscribers ({0}): {1}",
        es:
            "esto desconecta a suscriptores activos, que conservan sus últimos flags y no reciben ningún rollback hasta que tengan otro token. Suscriptores ({0}): {1}"
    )
}
