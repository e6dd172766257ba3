internal import Flags

extension Phrase {
    static let noCompanyWithID = Phrase(
        en: "organization {0} has no company with the ID '{1}'",
        es: "la organización {0} no tiene una empresa con el ID «{1}»"
    )
    static let noPlanWithID = Phrase(
        en: "organization {0} has no plan with the ID '{1}'",
        es: "la organización {0} no tiene un plan con el ID «{1}»"
    )
    static let nameIsShared = Phrase(
        en: "'{0}' is no ID, and several have that name: use one of {1}",
        es: "«{0}» no es un ID, y hay varios con ese nombre: usa uno de estos: {1}"
    )
    static let countryAsRegion = Phrase(
        en: "no company of {0} has the region '{1}'",
        es: "ninguna empresa de {0} tiene la región «{1}»"
    )
    static let nameMeansFolder = Phrase(
        en: "\"{0}\" cannot be a name: it means a folder in addresses",
        es: "«{0}» no puede ser un nombre: en las direcciones indica una carpeta"
    )
}
