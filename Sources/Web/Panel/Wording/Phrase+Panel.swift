internal import Flags

/// Refusals of forms and pages.
extension Phrase {
    static let noManual = Phrase(
        en: "the manual is not installed on this node: the package has it in share/doc/bandera",
        es: "el manual no está instalado en este nodo: el paquete lo incluye en share/doc/bandera"
    )
    static let drillsForOperators = Phrase(
        en: "only operators can read drill reports",
        es: "solo los operadores pueden ver los informes de simulacros"
    )
    static let foreignForm = Phrase(
        en: "this form was sent by another site",
        es: "este formulario se envió desde otro sitio"
    )
    static let noDrillReport = Phrase(
        en: "this node has no such drill report",
        es: "este nodo no tiene ese informe de simulacro"
    )
    static let unreadableForm = Phrase(
        en: "the form cannot be read; reload the page and send it again",
        es: "no se puede leer el formulario; recarga la página y envíalo de nuevo"
    )
    static let formTooLarge = Phrase(
        en: "a form can have at most {0} bytes and {1} fields",
        es: "un formulario puede tener como máximo {0} bytes y {1} campos"
    )
}
