extension MessageCatalogue {
    /// Releases, proposals and approvals.
    static let releases: KeyValuePairs<String, String> = [
        "a release plan needs at least one step":
            "un plan de lanzamiento necesita al menos un paso",
        "step {0}: {1:phrase}": "paso {0}: {1}",
        "step {0} takes the flag away again from some: {1} % after {2} %":
            "el paso {0} les quita el flag a algunos usuarios: {1} % después de {2} %",
        "step {0} does nothing and waits for nothing": "el paso {0} no cambia nada ni espera nada",
        "the hold of {0} ms is not from 0 to {1}": "la espera de {0} ms no está entre 0 y {1}",
        "steps": "pasos",
        "approvals": "aprobaciones",
        "proposal {0}": "la propuesta {0}",
        "proposal {0} is |applied|: nothing is left to decide": "la propuesta {0} ya se aplicó",
        "proposal {0} is |rejected|: nothing is left to decide": "la propuesta {0} ya se rechazó",
        "proposal {0} is |outdated|: nothing is left to decide":
            "la propuesta {0} quedó desactualizada",
        "{0} can only withdraw own proposals": "{0} solo puede retirar sus propias propuestas",
        "{0:phrase} after proposal {1} was made: reject it, and propose the change again":
            "{0} después de crearse la propuesta {1}: recházala y vuelve a proponer el cambio",
        "{0:text}, who proposed this change, may no longer make it: reject it, and let somebody else propose it":
            "{0} propuso este cambio, pero ya no tiene permiso para hacerlo: recházalo y pide que otra persona lo proponga",
        "{0:phrase} was changed": "{0} cambió",
        "segment {0} was removed": "el segmento {0} se eliminó",
        "{0} asks for approvals, so no step of a release can be skipped: abort the release, and propose another one":
            "el entorno {0} requiere aprobaciones, así que no se pueden saltar pasos: aborta el lanzamiento y propón otro",
        "{0} asks for approvals, so only the operators of the cluster can remove it":
            "el entorno {0} requiere aprobaciones, así que solo los operadores del clúster pueden eliminarlo",
        "{0} asks for {1:phrase} of every change of what users get: propose it, such as with 'bandera flag update --propose', and let others approve it":
            "el entorno {0} requiere {1} para cambiar lo que reciben los usuarios: propón el cambio para que otros lo aprueben",
        "an approval": "una aprobación",
        "{0} approvals": "{0} aprobaciones",
        "there is nothing to propose: the change would change nothing":
            "no hay nada que proponer: el cambio no tendría efecto",
        "only changes of flags, segments, releases and environments can be proposed":
            "solo se pueden proponer cambios de flags, segmentos, lanzamientos y entornos",
        "open proposals of {0}": "propuestas abiertas en {0}",
        "no release of a flag {0} runs in {1}":
            "el flag {0} no tiene un lanzamiento en curso en {1}",
        "not enabled": "apagado",
        "flag {0} is {1:phrase}: a release runs only while its flag is active and enabled":
            "el flag {0} está {1}: un lanzamiento solo avanza mientras su flag está activo y encendido",
        "release {0} decides who gets flag {1}: abort it first (release abort), or roll the flag back":
            "el lanzamiento {0} decide quién recibe el flag {1}: abórtalo primero o haz un rollback del flag",
        "the release of {0}": "el lanzamiento de {0}",
        "another release of flag {0} runs, {1}: release {2} is over":
            "el flag {0} tiene otro lanzamiento en curso, {1}: el lanzamiento {2} ya terminó",
        "users that match a rule, target or override of flag {0} are not measured":
            "no se mide a los usuarios que coinciden con una regla, un target o un override del flag {0}",
        "users that flag {0} excludes get the off variation of flag {1}, even if a rule, target or override matches them":
            "los usuarios que el flag {0} excluye reciben la variación de apagado del flag {1}, aunque coincidan con una regla, un target o un override",
        "the experiment of flag {0} uses flag {1} as its group or holdout: this change can move users into or out of it":
            "el experimento del flag {0} usa el flag {1} como grupo o holdout: este cambio puede agregarle o quitarle usuarios",
        "step {0} holds for less than a minute: it can end before the guardrails see its effect":
            "el paso {0} dura menos de un minuto: puede terminar antes de que los guardrails detecten su efecto",
        "guardrail {0} is never checked: it needs a control group, and no step has a rollout between 0 % and 100 %; use a threshold, or add such a step":
            "el guardrail {0} nunca se revisa: necesita un grupo de control y ningún paso tiene un rollout entre 0 % y 100 %; usa un umbral o agrega un paso así",
        "no Prometheus server is configured for organization {0}: guardrails with a query cannot pass until an operator adds one":
            "la organización {0} no tiene un servidor Prometheus: los guardrails con consulta no se cumplirán hasta que un operador configure uno",
        "the release begins with {0} %, and the flag has {1} % now: the other users lose it":
            "el lanzamiento empieza con {0} % y el flag tiene ahora {1} %: los demás usuarios lo perderán",
        "flag {0} ends at {1}, before step {2} can start":
            "el flag {0} termina el {1}, antes de que pueda empezar el paso {2}",
        "{0:phrase}: somebody else must {1:phrase}": "{0}: otra persona debe {1}",
        "{0} uses a token that {1} created, directly or through others, so both may be one person, who {2:phrase}":
            "{0} usa un token que creó {1}, directamente o a través de otros, así que podrían ser la misma persona, que {2}",
        "{0}, as {1},| {2:phrase}": "{0}, como {1}, {2}",
        "proposed this change": "propuso este cambio",
        "{0} |proposed this change": "{0} propuso este cambio",
        "approve it": "aprobarlo",
        "{0} has approved proposal {1} before": "{0} ya aprobó la propuesta {1}",
        "has approved proposal {0} before": "ya aprobó la propuesta {0}",
        "{0} of {1}": "{0} de {1}",
        "the release of {0} is at step {1:phrase} by now, not at {2}: look at it again":
            "el lanzamiento de {0} ya está en el paso {1}, no en el {2}: revísalo de nuevo",
        "the release of {0} is {1:phrase}, so there is nothing to {2:phrase}":
            "el lanzamiento de {0} está {1}, así que no se puede {2}",
        "{0:phrase}: resume it first": "{0}: reanúdalo primero",
        "running": "en curso",
        "aborted": "abortado",
        "advance": "avanzar",
        "pause": "pausar",
        "resume": "reanudar",
        "skip": "saltar el paso",
        "abort": "abortar",
        "change": "cambiar",
        "started the release of {0}": "inició el lanzamiento de {0}",
        "{0} started the release of {1}": "{0} inició el lanzamiento de {1}",
        "step {0:phrase} of the release of {1} needs no more approvals":
            "el paso {0} del lanzamiento de {1} no necesita más aprobaciones",
        "approve or skip step {0:phrase}": "aprobar o saltar el paso {0}",
        "step {0:phrase} of the release of {1} lacks {2} approvals: whoever skips it stands for one, so others must approve it first":
            "al paso {0} del lanzamiento de {1} le faltan {2} aprobaciones: saltarlo cuenta como una, así que otras personas deben aprobarlo primero",
        "{0} has approved step {1:phrase} of the release of {2} before":
            "{0} ya aprobó el paso {1} del lanzamiento de {2}",
        "has approved step {0:phrase} of the release of {1} before":
            "ya aprobó el paso {0} del lanzamiento de {1}",
        "alert {0}": "la alerta {0}",
    ]
}
