extension MessageCatalogue {
    /// Texts, numbers, dates and JSON.
    static let values: KeyValuePairs<String, String> = [
        "{0:phrase} must have 1 to {1} characters, not {2}":
            "{0} debe tener de 1 a {1} caracteres, no {2}",
        "{0:phrase} \"{1:text}\" may only have {2:text}": "{0} «{1}» solo puede contener {2}",
        "{0} {1:phrase}, more than {2}": "hay {0} {1} y el máximo es {2}",
        "an empty text among the {0:phrase}": "hay un texto vacío en la lista de {0}",
        "an entry of the {0:phrase}": "un elemento de la lista de {0}",
        "{0:phrase} has {1} bytes, more than {2}": "{0}: {1} bytes superan el máximo de {2}",
        "{0:phrase} has a control character": "{0} contiene un carácter de control",
        "\"{0:text}\" cannot be a name: it means a folder in addresses":
            "«{0}» no puede ser un nombre: en las direcciones indica una carpeta",
        "\"{0:text}\" is not a time such as 2026-01-31T09:30:00Z":
            "«{0}» no es una fecha como 2026-01-31T09:30:00Z",
        "the number {0} has too many digits to be exact: write it as a string, \"{1}\", here and wherever it is compared with this":
            "el número {0} tiene demasiados dígitos para ser exacto: escríbelo como texto, \"{1}\", aquí y donde se compare",
        "expected a digit": "se esperaba un dígito",
        "a number may not begin with 0 and another digit":
            "un número no puede empezar con 0 seguido de otro dígito",
        "the number is too great": "el número es demasiado grande",
        "a control character in a string must be escaped":
            "los caracteres de control de un texto deben escaparse",
        "the string that starts here does not end": "el texto que empieza aquí no termina",
        "unknown escape sequence": "secuencia de escape desconocida",
        "half of a surrogate pair": "par sustituto incompleto",
        "expected four hexadecimal digits": "se esperaban cuatro dígitos hexadecimales",
        "the JSON text": "el texto JSON",
        "unexpected text after the JSON value": "sobra texto después del valor JSON",
        "more than {0} values": "hay más de {0} valores",
        "the text ends, but a value is expected": "el texto termina donde se esperaba un valor",
        "expected a value": "se esperaba un valor",
        "expected a member name in double quotes":
            "se esperaba un nombre de propiedad entre comillas dobles",
        "expected a colon": "se esperaban dos puntos",
        "the object that starts here has the member {0:text} twice":
            "el objeto que empieza aquí repite la propiedad {0}",
        "nested deeper than {0} levels": "hay más de {0} niveles de anidación",
        "expected a comma or {0}": "se esperaba una coma o {0}",
        "expected {0}": "se esperaba {0}",
        "JSON, line {0}, column {1}: {2:phrase}": "JSON, línea {0}, columna {1}: {2}",
        "null": "null",
        "a text": "un texto",
        "true or false": "true o false",
        "a number": "un número",
        "an array": "una lista",
        "an object": "un objeto",
        "\"{0:text}\" is not a duration such as 90s, 30m, 1h30m or 2d":
            "«{0}» no es una duración como 90s, 30m, 1h30m o 2d",
        "attributes in the context": "atributos en el contexto",
        "'{0:text}' {1:phrase}": "«{0}» {1}",
        "is out of range": "está fuera de rango",
        "{0} does not exist in {1}, where clocks are set forward then: choose a later time":
            "{0} no existe en {1} porque a esa hora se adelanta el reloj: elige una hora posterior",
        "write year, month and day, such as 2026-12-24": "escribe año, mes y día, como 2026-12-24",
        "is not a date: {0:phrase}": "no es una fecha: {0}",
        "has no month from 1 to 12: {0:phrase}": "no tiene un mes de 1 a 12: {0}",
        "has no day: {0:phrase}": "no tiene día: {0}",
        "has a day that does not exist: the month has {0} days":
            "tiene un día que no existe: el mes tiene {0} días",
        "has more than a date: write a time as in 2026-12-24 18:00":
            "contiene algo más que una fecha: escribe la hora como en 2026-12-24 18:00",
        "has no hour from 0 to 23": "no tiene una hora de 0 a 23",
        "has no minutes: write a time as in 2026-12-24 18:00":
            "no tiene minutos: escribe la hora como en 2026-12-24 18:00",
        "has no seconds from 0 to 59": "no tiene segundos de 0 a 59",
        "has no decimals": "no tiene decimales",
        "has something after the time: expected nothing, Z, or an offset such as -06:00; hours are from 0 to 23":
            "tiene texto después de la hora: solo se admite Z o un desfase como -06:00; las horas van de 0 a 23",
        "has an incomplete offset: write it as in -06:00":
            "tiene un desfase incompleto: escríbelo como -06:00",
        "has something after its offset": "tiene texto después del desfase",
    ]
}
