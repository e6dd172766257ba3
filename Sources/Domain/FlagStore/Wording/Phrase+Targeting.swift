package import Flags

/// Rules, clauses, segments, prerequisites and overrides.
extension Phrase {
    static let overrideBlocksRestore = Phrase(
        en:
            "flag {0} had no variation {1} then, but its override for {2} serves it, and you may not remove that: ask somebody who may",
        es:
            "el flag {0} no tenía entonces la variación {1}, pero su override de {2} la entrega y no puedes quitarlo: pídeselo a alguien con permiso"
    )
    static let noOverride = Phrase(
        en: "flag {0} has no override for {1}",
        es: "el flag {0} no tiene un override de {1}"
    )
    static let noOverrideOfSubject = Phrase(
        en: "flag {0} has no override for {1} {2}",
        es: "el flag {0} no tiene un override de {1} para {2}"
    )
    static let overrideProtectsVariation = Phrase(
        en:
            "the override for {0} of flag {1} serves the variation {2}, and you may not change what it serves",
        es:
            "el override de {0} del flag {1} entrega la variación {2} y no tienes permiso para cambiar lo que entrega"
    )
    static let overrideBlocksRemoval = Phrase(
        en: "flag {0} has an override for {1} that you may not remove",
        es: "el flag {0} tiene un override de {1} que no tienes permiso para quitar"
    )
    package static let segment = Phrase(en: "segment {0}", es: "el segmento {0}")
    static let segmentsOf = Phrase(en: "segments of {0}", es: "segmentos en {0}")
    static let segmentInUse = Phrase(
        en: "segment {0} is named by the rules of {1}: change that first",
        es: "{1} usa el segmento {0} en sus reglas: cambia eso primero"
    )
}
