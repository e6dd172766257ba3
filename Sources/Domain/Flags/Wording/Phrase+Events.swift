/// The causes of uncounted events.
extension Phrase {
    static let eventOfUnknownFlag = Phrase(
        en: "The flag does not exist, or the token cannot see it.",
        es: "El flag no existe o el token no puede verlo."
    )
    static let eventWithoutUnit = Phrase(
        en: "The context lacks the experiment's unit, such as company.",
        es: "Al contexto le falta la unidad del experimento, como company."
    )
    static let eventOfUnknownVariant = Phrase(
        en: "The variant is not in the flag or experiment, or not that of the page's user.",
        es: "La variante no está en el flag o el experimento, o no es la del usuario de la página."
    )
    static let eventInOverload = Phrase(
        en: "The queue of a node or an SDK was full.",
        es: "La cola de un nodo o de un SDK estaba llena."
    )
    static let eventAboveDiskBudget = Phrase(
        en:
            "The organization has used up its disk budget. The event counts in totals and guardrails, but not by company, plan, role or region.",
        es:
            "La organización agotó su presupuesto de disco. El evento cuenta en los totales y guardrails, pero no por empresa, plan, rol ni región."
    )
    static let eventNotKept = Phrase(
        en:
            "The event counts in usage and experiments, but the node had no room to keep it as a raw event.",
        es:
            "El evento cuenta en el uso y los experimentos, pero el nodo no tuvo espacio para guardarlo sin agregar."
    )
    static let eventBeforePhase = Phrase(
        en: "The event is older than the experiment or the release step.",
        es: "El evento es anterior al experimento o al paso del lanzamiento."
    )
    static let eventOfPublicToken = Phrase(
        en: "The release or experiment accepts only reports of servers.",
        es: "El lanzamiento o experimento solo acepta reportes de servidores."
    )
    static let eventWithoutMetric = Phrase(
        en: "No experiment or guardrail measures the event.",
        es: "Ningún experimento ni guardrail mide el evento."
    )
    static let eventOfRepeatedBatch = Phrase(
        en: "A batch with the same ID was already counted.",
        es: "Ya se contó un lote con el mismo ID."
    )
    static let eventByTwoRoutes = Phrase(
        en: "The event also arrived by another route, such as OFREP, and counts once.",
        es: "El evento también llegó por otra vía, como OFREP, y cuenta una sola vez."
    )
}
