extension MessageCatalogue {
    /// Rules, clauses, segments, prerequisites and overrides.
    static let targeting: KeyValuePairs<String, String> = [
        "there is no operator \"{0:text}\"; there are: {1:text}":
            "no existe el operador «{0}»; los operadores son: {1}",
        "values of a clause": "valores de una cláusula",
        "the operator exists takes no values": "el operador exists no admite valores",
        "the operator {0} needs at least one value": "el operador {0} necesita al menos un valor",
        "the operator segment takes no attribute": "el operador segment no admite un atributo",
        "a clause without an attribute": "falta el atributo de la cláusula",
        "the attribute of a clause": "el atributo de una cláusula",
        "the path \"{0:text}\" has a ~ without 0 or 1 behind it":
            "la ruta «{0}» tiene un ~ que no va seguido de 0 o 1",
        "parts of an attribute's path": "partes de la ruta de un atributo",
        "texts, finite numbers, true or false": "textos, números finitos, true o false",
        "finite numbers": "números finitos",
        "versions such as 1.4.0 or 2.0.0-rc.1": "versiones como 1.4.0 o 2.0.0-rc.1",
        "networks such as 10.0.0.0/8 or 2001:db8::/32": "redes como 10.0.0.0/8 o 2001:db8::/32",
        "keys of segments": "claves de segmentos",
        "the key of a segment": "la clave de un segmento",
        "a value of a clause": "un valor de una cláusula",
        "whole milliseconds within the years 0000 to 9999":
            "milisegundos enteros entre los años 0000 y 9999",
        "times such as 2026-01-31T09:30:00Z": "fechas como 2026-01-31T09:30:00Z",
        "the operator {0} compares with {1:phrase}, not {2:phrase}":
            "el operador {0} compara con {1}, no con {2}",
        "the operator {0} compares with {1:phrase}, not {2}":
            "el operador {0} compara con {1}, no con {2}",
        "the operator {0} compares with {1:phrase}, not \"{2:text}\"":
            "el operador {0} compara con {1}, no con «{2}»",
        "clauses of a rule": "cláusulas de una regla",
        "clause {0}: {1:phrase}": "cláusula {0}: {1}",
        "regular expressions": "expresiones regulares",
        "\"{0:text}\" is no regular expression: {1:phrase}, at byte {2}":
            "«{0}» no es una expresión regular válida: {1}, en el byte {2}",
        "the pattern": "la expresión",
        "the prerequisite {0} is no flag of this environment":
            "el prerrequisito {0} no es un flag de este entorno",
        "of the prerequisite {0}": "del prerrequisito {0}",
        "there is no segment \"{0:text}\" in this environment":
            "no existe el segmento «{0}» en este entorno",
        "{0:phrase} lead back to where they began: {1:text}": "los {0} forman un ciclo: {1}",
        "{0:phrase} follow each other more than {1} deep: {2:text}":
            "los {0} forman una cadena de más de {1} niveles: {2}",
        "more than {0} {1:phrase} depend on each other": "más de {0} {1} dependen entre sí",
        "the segment's key": "la clave del segmento",
        "the segment's name": "el nombre del segmento",
        "the attribute of the segment": "el atributo del segmento",
        "included entries": "entradas incluidas",
        "excluded entries": "entradas excluidas",
        "rules of a segment": "reglas de un segmento",
        "rule {0} of the segment has no clauses": "la regla {0} del segmento no tiene cláusulas",
        "rule {0}: {1:phrase}": "regla {0}: {1}",
        "the segment has {0} bytes, more than {1}; divide it and name the parts in rules":
            "el segmento ocupa {0} bytes y el máximo es {1}; divídelo y usa las partes en reglas",
        "the id of rule {0}": "el identificador de la regla {0}",
        "two rules have the id \"{0:text}\"": "dos reglas tienen el identificador «{0}»",
        "rule \"{0:text}\": {1:phrase}": "regla «{0}»: {1}",
        "to serve": "para entregarla",
        "a split without weights": "hay un reparto sin pesos",
        "to give a weight": "para asignarle un peso",
        "variation \"{0:text}\" has two weights": "la variación «{0}» tiene dos pesos",
        "the weights add up to {0} %, not to 100 %":
            "los pesos suman {0} %, pero deben sumar 100 %",
        "to give to targets": "para asignarla a los targets",
        "the attribute of a target": "el atributo de un target",
        "values of a target": "valores de un target",
        "targets of \"{0:text}\"": "targets de «{0}»",
        "flag {0} cannot be its own prerequisite":
            "el flag {0} no puede ser su propio prerrequisito",
        "flag {0} is a prerequisite twice": "el flag {0} aparece dos veces como prerrequisito",
        "the prerequisite {0} names no variation that it must give":
            "el prerrequisito {0} no indica qué variación debe entregar",
        "variations of a prerequisite": "variaciones de un prerrequisito",
        "an override at the level {0:phrase} needs its subject":
            "un override de {0} necesita un destinatario",
        "an override at the level {0:phrase} has no subject, not \"{1:text}\"":
            "un override de {0} no admite destinatario: quita «{1}»",
        "the subject of an override": "el destinatario de un override",
        "to override with": "para el override",
        "flag {0} had no variation {1:text} then, but its override for {2:phrase} serves it, and you may not remove that: ask somebody who may":
            "el flag {0} no tenía entonces la variación {1}, pero su override de {2} la entrega y no puedes quitarlo: pídeselo a alguien con permiso",
        "flag {0} has no override for {1:phrase}": "el flag {0} no tiene un override de {1}",
        "flag {0} has no override for {1:phrase} {2:text}":
            "el flag {0} no tiene un override de {1} para {2}",
        "the override for {0:phrase} of flag {1} serves the variation {2:text}, and you may not change what it serves":
            "el override de {0} del flag {1} entrega la variación {2} y no tienes permiso para cambiar lo que entrega",
        "flag {0} has an override for {1:phrase} that you may not remove":
            "el flag {0} tiene un override de {1} que no tienes permiso para quitar",
        "segment {0}": "el segmento {0}",
        "segments of {0}": "segmentos en {0}",
        "segment {0} is named by the rules of {1:phrase}: change that first":
            "{1} usa el segmento {0} en sus reglas: cambia eso primero",
        "texts": "textos",
        "rules": "reglas",
        "weights": "pesos",
        "targets": "targets",
        "overrides": "overrides",
        "prerequisites": "prerrequisitos",
        "segments": "segmentos",
        "platform": "plataforma",
        "organization": "organización",
        "plan": "plan",
        "company": "empresa",
        "user": "usuario",
    ]
}
