extension MessageCatalogue {
    /// Validation of flags, variations and schemas.
    static let flags: KeyValuePairs<String, String> = [
        "the flag's name": "el nombre del flag",
        "the description": "la descripción",
        "the |start| is outside the years 0000 to 9999":
            "el inicio está fuera de los años 0000 a 9999",
        "the |end| is outside the years 0000 to 9999": "el fin está fuera de los años 0000 a 9999",
        "the end {0} must be after the start {1}": "el fin {0} debe ser posterior al inicio {1}",
        "a flag needs at least one variation": "un flag necesita al menos una variación",
        "two variations are named {0:text}": "dos variaciones se llaman {0}",
        "\"{0:text}\" is {1}": "«{0}» es {1}",
        "\"{0:text}\" is {1}, {2:phrase}": "«{0}» es {1}, {2}",
        "variations must be of one kind: {0:phrase}":
            "las variaciones deben ser del mismo tipo: {0}",
        "a variation without a name": "hay una variación sin nombre",
        "a variation's name": "el nombre de una variación",
        "to serve when |on": "para usarla como variación de encendido",
        "to serve when |off": "para usarla como variación de apagado",
        "no variation \"{0:text}\" {1:phrase}; there are: {2:text}":
            "no existe la variación «{0}» {1}; las variaciones son: {2}",
        "{0:phrase} is null": "{0} es null",
        "{0:phrase} nests deeper than {1} levels": "{0}: hay más de {1} niveles de anidación",
        "{0:phrase} has a number that is not finite, or an object whose names are repeated or not in order":
            "{0}: hay un número no finito o un objeto con nombres repetidos o desordenados",
        "the value of variation \"{0:text}\"": "el valor de la variación «{0}»",
        "a flag begins as draft or active, not {0:phrase}":
            "un flag nuevo debe estar en borrador o activo, no {0}",
        "the salt": "el salt",
        "the attribute to bucket by": "el atributo de reparto",
        "the flag's key": "la clave del flag",
        "flag {0} cannot become {1}": "el flag {0} no puede convertirse en {1}",
        "the salt and the attribute to bucket by of flag {0} cannot change: everybody would fall into another bucket":
            "el salt y el atributo de reparto del flag {0} no pueden cambiar: todos los usuarios cambiarían de grupo",
        "the reason": "el motivo",
        "the owner": "el responsable",
        "only a flag whose values are objects may have a schema":
            "solo un flag cuyos valores son objetos puede tener un esquema",
        "variation \"{0:text}\" does not conform to the schema: {1:phrase}":
            "la variación «{0}» no cumple el esquema: {1}",
        "variations, audience and targeting have {0} bytes, more than {1}; segments hold long lists":
            "las variaciones, la audiencia y la segmentación ocupan {0} bytes y el máximo es {1}; usa segmentos para las listas largas",
        "the value| {0:phrase}": "el valor {0}",
        "/{0} {1:phrase}": "/{0} {1}",
        "is {0:phrase}, not {1}": "es {0}, pero debe ser {1}",
        "is {0:phrase}, not {1} or {2}": "es {0}, pero debe ser {1} o {2}",
        "is not one of the values that enum or const allow":
            "no es uno de los valores que permiten enum o const",
        "the number": "el número",
        "the length": "la longitud",
        "the number of elements": "el número de elementos",
        "may have no elements": "no puede tener elementos",
        "must have a member named \"{0:text}\"": "debe tener una propiedad llamada «{0}»",
        "may not have a member named \"{0:text}\"": "no puede tener una propiedad llamada «{0}»",
        "checking the value takes more than {0} steps; make the schema or the value smaller":
            "requiere más de {0} pasos de validación; reduce el esquema o el valor",
        "is too small: {0:phrase} is {1}, less than {2}": "no alcanza el mínimo de {2}: {0} es {1}",
        "is too great: {0:phrase} is {1}, more than {2}": "supera el máximo de {2}: {0} es {1}",
        "variations": "variaciones",
        "tags": "etiquetas",
        "draft": "en borrador",
        "active": "activo",
        "paused": "en pausa",
        "completed": "terminado",
        "rolled_back": "revertido",
        "{0:phrase} or {1:phrase}": "{0} o {1}",
        "a flag that is {0:phrase} cannot become {1:phrase}, |nor anything else":
            "un flag {0} no puede quedar {1} ni pasar a otro estado",
        "a flag that is {0:phrase} cannot become {1:phrase}, |only {2:phrase}":
            "un flag {0} no puede quedar {1}, solo {2}",
        "flag {0}": "el flag {0}",
        "flag {0} in {1} is archived and cannot change any more":
            "el flag {0} de {1} está archivado y ya no puede cambiar",
        "flag {0} already exists in {1}": "el flag {0} ya existe en {1}",
        "flag {0} already exists in {1} and is archived":
            "el flag {0} ya existe en {1} y está archivado",
        "{0} has {1} flags, the most there may be":
            "el entorno {0} ya tiene el máximo de {1} flags",
        "flag {0} is a prerequisite of flag {1}: change that first":
            "el flag {0} es prerrequisito del flag {1}: cambia eso primero",
        "revision {0} is in the future: name one that flag {1} had":
            "la revisión {0} aún no existe: elige una que haya tenido el flag {1}",
        "flag {0} is completed and stays so: create another one":
            "el flag {0} está terminado de forma definitiva: crea otro",
        "flag {0} was created at revision {1}, after revision {2}: name a later one":
            "el flag {0} se creó en la revisión {1}, después de la {2}: elige una posterior",
        "flag {0} has variation {1:text} of flag {2} as a prerequisite: change that first":
            "el flag {0} tiene como prerrequisito la variación {1} del flag {2}: cambia eso primero",
        "flag {0} in {1} is not archived: archive it first":
            "el flag {0} de {1} no está archivado: archívalo primero",
        "there is no flag {0} in {1}": "no existe el flag {0} en {1}",
        "there was no flag {0} in {1} at revision {2}":
            "el flag {0} no existía en {1} en la revisión {2}",
    ]
}
