internal import Flags

extension Phrase {
    static let tokenInUse = Phrase(
        en:
            "this cuts off connected subscribers, which keep their last flags and get no rollback until they have another token. Subscribers ({0}): {1}",
        es:
            "esto desconecta a suscriptores activos, que conservan sus últimos flags y no reciben ningún rollback hasta que tengan otro token. Suscriptores ({0}): {1}"
    )
}
