/// Hints about attributes that cannot match because of their form.
extension Phrase {
    static let hintNested = Phrase(
        en: "{0} does not name a value inside an object: write a path in the flag, such as {1}",
        es: "{0} no nombra un valor dentro de un objeto: escribe una ruta en el flag, como {1}"
    )
    static let hintPathThroughList = Phrase(
        en:
            "{0} cannot read inside the list {1}: send the values as a list of their own, such as {2}, and compare that in a rule",
        es:
            "{0} no puede leer dentro de la lista {1}: envía los valores en una lista propia, como {2}, y compárala en una regla"
    )
    static let hintOtherName = Phrase(
        en:
            "the flag reads {0}, but the context has {1}: send the value under the name that the flag reads",
        es:
            "el flag lee {0}, pero el contexto tiene {1}: envía el valor con el nombre que lee el flag"
    )
    static let hintListAsField = Phrase(
        en:
            "{0} is the list {1}, but must be one string, such as {2}: send a list under another name, and compare that in a rule",
        es:
            "{0} es la lista {1}, pero debe ser un solo string, como {2}: envía la lista con otro nombre y compárala en una regla"
    )
    static let hintObjectAsField = Phrase(
        en:
            "{0} is the object {1}, but must be one string: send its ID, such as {2}, and the object under another name",
        es:
            "{0} es el objeto {1}, pero debe ser un solo string: envía su ID, como {2}, y el objeto con otro nombre"
    )
    static let hintFieldIsString = Phrase(
        en: "{0} is always a string: compare it with strings in the rule, such as {1}",
        es: "{0} siempre es un string: compáralo con strings en la regla, como {1}"
    )
    static let hintOtherType = Phrase(
        en:
            "{0} is {1}, but the rule compares another type: send a value such as {2}, or change the rule",
        es: "{0} es {1}, pero la regla compara otro tipo: envía un valor como {2} o cambia la regla"
    )
    static let hintVersion = Phrase(
        en:
            "{0} is {1}, which is not a semantic version: send a string with three numbers and no prefix, such as {2}",
        es:
            "{0} es {1}, que no es una versión semántica: envía un string con tres números y sin prefijo, como {2}"
    )
    static let hintTime = Phrase(
        en:
            "{0} is {1}, which is neither a time with an offset nor milliseconds since 1970: send a value such as {2}",
        es:
            "{0} es {1}, que no es una hora con zona horaria ni milisegundos desde 1970: envía un valor como {2}"
    )
    static let hintSeconds = Phrase(
        en: "{0} is {1}, which looks like seconds since 1970: send milliseconds, such as {2}",
        es: "{0} es {1}, que parece estar en segundos desde 1970: envía milisegundos, como {2}"
    )
    static let hintUnportablePattern = Phrase(
        en:
            "the Node, Python, Go and Java SDKs cannot match {0} with {1}, and return your default value",
        es:
            "los SDK de Node, Python, Go y Java no pueden comparar {0} con {1}, y devuelven tu valor por defecto"
    )
    static let hintUnit = Phrase(
        en: "{0} is {1}, but a percentage needs a non-empty string or a whole number, such as {2}",
        es:
            "{0} es {1}, pero un porcentaje necesita un string no vacío o un número entero, como {2}"
    )
}
