/// Hashings, ranges of positions and lenient clauses.
extension Phrase {
    static let noAlgorithm = Phrase(
        en: "there is no hash algorithm \"{0}\"; there are: {1}",
        es: "no existe el algoritmo de hash «{0}»; los algoritmos son: {1}"
    )
    static let algorithmWithoutSeed = Phrase(
        en: "the algorithm {0} takes no seed: put it into the prefix or the suffix",
        es: "el algoritmo {0} no admite seed: ponlo en prefix o en suffix"
    )
    static let hashingPrefix = Phrase(en: "the prefix of a hashing", es: "el prefijo de un hashing")
    static let hashingSuffix = Phrase(en: "the suffix of a hashing", es: "el sufijo de un hashing")
    static let hashingPositions = Phrase(
        en: "positions of a hashing",
        es: "posiciones de un hashing"
    )
    static let invalidRange = Phrase(
        en:
            "{0} is not a range of positions: give an object with hashing (algorithm, prefix, suffix, seed, positions) and the percentages from and to, in ascending order",
        es:
            "{0} no es un rango de posiciones: escribe un objeto con hashing (algorithm, prefix, suffix, seed, positions) y los porcentajes from y to, en orden ascendente"
    )
    static let operatorNotLenient = Phrase(
        en: "the operator {0} cannot be lenient",
        es: "el operador {0} no admite lenient"
    )
}
