internal import Flags

/// Problems of imported files, rows and cells.
extension Phrase {
    static let invalidCompany = Phrase(en: "{0}", es: "valor no válido ({0})")
    static let columnOfTexts = Phrase(
        en: "text",
        es: "texto"
    )
    static let columnOfNumbers = Phrase(
        en: "number",
        es: "número"
    )
    static let columnOfBooleans = Phrase(
        en: "Boolean",
        es: "booleano"
    )
    static let columnOfNumbersAndBooleans = Phrase(
        en: "number or Boolean",
        es: "número o booleano"
    )
    static let columnHasCodes = Phrase(
        en: "read as text, because '{0}' would lose digits as a number",
        es: "se lee como texto, porque '{0}' perdería dígitos como número"
    )
    static let columnHasCurrencies = Phrase(
        en: "read as text, because it has several currencies: {0} and {1}",
        es: "se lee como texto, porque tiene varias monedas: {0} y {1}"
    )
    static let columnHasVersions = Phrase(
        en: "read as text, because '{0}' and '{1}' look like versions",
        es: "se lee como texto, porque '{0}' y '{1}' parecen versiones"
    )
    static let columnHasVersion = Phrase(
        en: "read as text, because the version '{0}' would lose its last zero as a number",
        es: "se lee como texto, porque la versión '{0}' perdería su último cero como número"
    )
    static let columnIsFormatted = Phrase(
        en: "read as numbers: '{0}' becomes {1}",
        es: "se lee como números: '{0}' se convierte en {1}"
    )
    static let ambiguousPlan = Phrase(
        en: "plan '{0}' can be any of {1}: write the ID",
        es: "el plan '{0}' puede ser {1}: escribe el ID"
    )
    static let planToCreate = Phrase(
        en: "plan '{0}' does not exist: create it first",
        es: "el plan '{0}' no existe: créalo primero"
    )
    static let planExpected = Phrase(
        en: "plan '{0}' does not exist: expected {1}",
        es: "el plan '{0}' no existe: usa {1}"
    )
    static let textAmongNumbers = Phrase(
        en:
            "'{0}' is a text, and other rows have numbers: correct or empty the cell, or read the column as text",
        es:
            "'{0}' es texto y otras filas tienen números: corrige o vacía la celda, o importa la columna como texto"
    )
    static let idFormatted = Phrase(
        en:
            "'{0}' is a number that the spreadsheet formatted: format the column as text, enter the id again, and save",
        es:
            "la hoja de cálculo dio formato de número a '{0}': da a la columna formato de texto, escribe el ID de nuevo y guarda"
    )
    static let companyWithoutID = Phrase(
        en: "the company has no id",
        es: "falta el ID de la empresa"
    )
    static let rowIsTotal = Phrase(
        en: "'{0}' looks like the sum of the rows above: remove the row",
        es: "'{0}' parece la suma de las filas anteriores: quita la fila"
    )
    static let idOrComment = Phrase(
        en:
            "'{0}' can be an ID or a comment: remove it, put a blank after the #, or use a JSON list",
        es:
            "'{0}' puede ser un ID o un comentario: quítalo, pon un espacio después del # o usa una lista JSON"
    )
    static let inColumn = Phrase(en: "column '{0}': {1}", es: "columna '{0}': {1}")
    static let duplicateCompany = Phrase(
        en: "company '{0}' is in row {1}, too",
        es: "la empresa '{0}' también está en la fila {1}"
    )
    static let noColumn = Phrase(
        en: "no column is named '{0}'",
        es: "ninguna columna se llama '{0}'"
    )
    static let unmatchedColumns = Phrase(
        en: "import one column as the ID, and at most one each as name, plan and region",
        es: "importa una columna como ID y como máximo una como nombre, plan y región"
    )
    static let noRows = Phrase(
        en: "there are no rows below the header",
        es: "no hay filas debajo del encabezado"
    )
    static let cellWithoutHeading = Phrase(
        en:
            "'{0}' in column {1} has no heading: add one, or check the separators and quotes of the row",
        es:
            "'{0}' en la columna {1} no tiene encabezado: agrega uno o revisa los separadores y las comillas de la fila"
    )
    static let duplicateColumns = Phrase(
        en: "the columns '{0}' and '{1}' mean the same: remove one",
        es: "las columnas '{0}' y '{1}' significan lo mismo: quita una"
    )
    static let noHeader = Phrase(
        en:
            "no header was found: add a row with the names of the columns. One of them must be '{0}' (also: {1})",
        es:
            "no se encontró el encabezado: agrega una fila con los nombres de las columnas. Una debe ser '{0}' (también: {1})"
    )
    static let tooManyOmittedCells = Phrase(
        en: "the rows lack more than {0} cells: remove unused columns",
        es: "a las filas les faltan más de {0} celdas: quita las columnas sin uso"
    )
    static let tooManyRows = Phrase(
        en: "the file has more than {0} rows: split it",
        es: "el archivo tiene más de {0} filas: divídelo"
    )
    static let cellTooLarge = Phrase(
        en: "a cell has more than {0} bytes",
        es: "una celda tiene más de {0} bytes"
    )
    static let textAfterQuote = Phrase(
        en: "text follows a closing quote: write quotes inside of a quoted cell twice",
        es: "hay texto después de las comillas de cierre: duplica las comillas internas"
    )
    static let unclosedQuote = Phrase(
        en: "a quote \" is opened and never closed",
        es: "unas comillas se abren y no se cierran"
    )
    static let tooManyColumns = Phrase(en: "more than {0} columns", es: "más de {0} columnas")
    static let legacyEncoding = Phrase(
        en:
            "the text has signs within words, such as 'Pe¤a' for 'Peña': the encoding is probably that of MS-DOS or an old Macintosh. Save the sheet as CSV UTF-8",
        es:
            "el texto tiene signos dentro de palabras, como 'Pe¤a' por 'Peña': guarda la hoja como CSV UTF-8"
    )
    static let unknownEncoding = Phrase(
        en: "the text is neither UTF-8 nor UTF-16 nor Windows-1252: save the sheet as CSV UTF-8",
        es: "no se reconoce la codificación: guarda la hoja como CSV UTF-8"
    )
    static let fileIsNotText = Phrase(
        en: "the file is not a text: save the sheet as CSV UTF-8",
        es: "el archivo no es texto: guarda la hoja como CSV UTF-8"
    )
    static let otherWorkbook = Phrase(
        en:
            "the file is an archive, or a workbook of another format or with a password: save it as .xlsx or CSV UTF-8, without a password",
        es:
            "el archivo está comprimido, o es un libro de otro formato o con contraseña: guárdalo como .xlsx o CSV UTF-8, sin contraseña"
    )
    static let workbookDamaged = Phrase(
        en: "the workbook is damaged or incomplete: open it and save it again",
        es: "el libro está dañado o incompleto: ábrelo y guárdalo de nuevo"
    )
    static let workbookTooLarge = Phrase(
        en:
            "the workbook unpacks to more than {0} MiB, or has more than {1} MiB of text: copy the needed columns to a new one",
        es:
            "el libro ocupa más de {0} MiB al descomprimirlo, o tiene más de {1} MiB de texto: copia las columnas necesarias a otro"
    )
    static let noHeadings = Phrase(
        en:
            "the first row has values, and no headings: add a row above it that calls one column ID",
        es:
            "la primera fila tiene valores, y no encabezados: agrega encima una fila que llame ID a una columna"
    )
    static let sectionTitle = Phrase(
        en:
            "'{0}' looks like the title of another section: keep only the rows that belong to the list",
        es: "'{0}' parece el título de otra sección: deja solo las filas que pertenecen a la lista"
    )
    static let rowsAreNumbered = Phrase(
        en:
            "each row begins with its number, for which there is no heading: save the table without row names",
        es:
            "cada fila empieza con su número, que no tiene encabezado: guarda la tabla sin nombres de fila"
    )
    static let columnsChange = Phrase(
        en: "another table begins, with its columns in another order: send each table by itself",
        es: "empieza otra tabla, con sus columnas en otro orden: envía cada tabla por separado"
    )
    static let whichColumn = Phrase(
        en: "the file has the columns {0}: name the one with the IDs (--column), or call it ID",
        es: "el archivo tiene las columnas {0}: indica la de los ID (--column), o llámala ID"
    )
    static let tooManyCells = Phrase(
        en: "the file has more than {0} cells: remove unused columns",
        es: "el archivo tiene más de {0} celdas: quita las columnas sin uso"
    )
    static let whichSheet = Phrase(
        en:
            "the workbook has several sheets, and the open one, '{0}', has no column named ID: open the sheet with the list, give it that heading, and save",
        es:
            "el libro tiene varias hojas y la abierta, '{0}', no tiene una columna llamada ID: abre la hoja de la lista, ponle ese encabezado y guarda"
    )
    static let hiddenRowsLeftOut = Phrase(
        en:
            "hidden rows were left out: {0}; to include them, clear the filter or show them, and save",
        es:
            "se omitieron filas ocultas: {0}; para incluirlas, quita el filtro o muéstralas, y guarda"
    )
    static let totalsLeftOut = Phrase(
        en: "rows that sum up others were left out: {0}",
        es: "se omitieron filas que resumen otras: {0}"
    )
    static let rowsBelowTotalCount = Phrase(
        en:
            "the rows below the total in row {0} were read too, up to row {1}: delete any that are notes",
        es:
            "también se leyeron las filas debajo del total de la fila {0}, hasta la fila {1}: elimina las que sean notas"
    )
    static let struckRowsCount = Phrase(
        en:
            "cells that are struck through were read too, first in row {0}: delete or hide such rows",
        es:
            "también se leyeron celdas tachadas, la primera en la fila {0}: elimina u oculta esas filas"
    )
    static let rowsMissing = Phrase(
        en: "the footer says {0} rows, but the file has {1}: it may be cut off",
        es: "el pie indica {0} filas, pero el archivo tiene {1}: puede estar incompleto"
    )
    static let mergedAcross = Phrase(
        en: "its cells are merged into one, like the heading of a section: remove such rows",
        es: "sus celdas están combinadas en una, como el título de una sección: quita esas filas"
    )
    static let openSheetLeftOut = Phrase(
        en: "the open sheet '{0}' was left out: it has no column id",
        es: "se omitió la hoja abierta '{0}': no tiene una columna id"
    )
    static let otherSheetLeftOut = Phrase(
        en: "sheet '{0}' has such a table too, and was left out: only the open sheet is read",
        es: "la hoja '{0}' también tiene una tabla así, y se omitió: solo se lee la hoja abierta"
    )
    static let mergedIntoHidden = Phrase(
        en:
            "its cell in the column '{0}' is merged with a hidden or empty row: unmerge the cells, and fill each",
        es:
            "su celda de la columna '{0}' está combinada con una fila oculta o vacía: separa las celdas y llena cada una"
    )
    static let secondTable = Phrase(
        en: "a table with other columns starts here: keep one table in the file",
        es: "aquí empieza una tabla con otras columnas: deja una sola tabla en el archivo"
    )
    static let unlikeID = Phrase(
        en:
            "'{0}' does not look like an ID: if it is none, remove such rows; if it is one, send a JSON list",
        es: "'{0}' no parece un ID: si no lo es, quita esas filas; si lo es, envía una lista JSON"
    )
    static let rowOrComment = Phrase(
        en: "the row begins like a comment, and was not read: delete it, or change its first cell",
        es: "la fila empieza como un comentario y no se leyó: bórrala o cambia su primera celda"
    )
    static let otherColumn = Phrase(
        en: "the column '{0}' was not read: to choose another column, name it (--column)",
        es: "no se leyó la columna '{0}': para elegir otra columna, indícala (--column)"
    )
    static let rowsWithoutID = Phrase(
        en: "rows without an ID were left out: {0}, from row {1}",
        es: "se omitieron filas sin ID: {0}, desde la fila {1}"
    )
    static let companyInOtherCase = Phrase(
        en: "'{0}' becomes a new company beside '{1}': letter case matters in IDs",
        es: "'{0}' será una empresa nueva junto a '{1}': las mayúsculas importan en los ID"
    )
    static let columnHidden = Phrase(
        en: "the column '{0}' is hidden: name the one with the IDs (--column)",
        es: "la columna '{0}' está oculta: indica la de los ID (--column)"
    )
    static let moreCellsThanHeadings = Phrase(
        en: "there are more cells than headings: put texts that contain the separator in quotes",
        es:
            "hay más celdas que encabezados: pon entre comillas los textos que contienen el separador"
    )
    static let linesAreRecords = Phrase(
        en: "'{0}' is a part of a record, not an ID: export the result as a table or as CSV",
        es: "'{0}' es parte de un registro, no un ID: exporta el resultado como tabla o como CSV"
    )
    static let noIDs = Phrase(en: "the file has no IDs", es: "el archivo no tiene ningún ID")
    static let segmentOfAttribute = Phrase(
        en: "segment {0} lists values of {1}: copy them into a segment with that attribute",
        es: "el segmento {0} contiene valores de {1}: cópialos a un segmento con ese atributo"
    )
    static let idsAsJSON = Phrase(
        en:
            "JSON must be a list of strings or whole numbers, or an object with such a list as 'ids'",
        es:
            "el JSON debe ser una lista de textos o números enteros, o un objeto con esa lista en 'ids'"
    )
    static let inRow = Phrase(en: "row {0}: {1}", es: "fila {0}: {1}")
    static let fileTooLarge = Phrase(
        en: "the file has more than {0} MiB: split it",
        es: "el archivo tiene más de {0} MiB: divídelo"
    )
    static let ambiguousNumber = Phrase(
        en:
            "'{0}' can be a number with a thousands separator or with decimals: say which sign is before decimals, point or comma",
        es: "'{0}' puede tener separador de miles o decimales: elige el signo decimal"
    )
    static let numberShortened = Phrase(
        en:
            "'{0}' is a number that the spreadsheet shortened: format the column as a number or text, and save it again",
        es:
            "la hoja de cálculo abrevió el número '{0}': da a la columna formato de número o de texto y guarda de nuevo"
    )
    static let cellIsError = Phrase(
        en: "'{0}' is an error of the spreadsheet: correct the cell",
        es: "'{0}' es un error de la hoja de cálculo: corrige la celda"
    )
    static let cellIsFormula = Phrase(
        en: "'{0}' is a formula: save its result instead",
        es: "'{0}' es una fórmula: guarda su resultado"
    )
}
