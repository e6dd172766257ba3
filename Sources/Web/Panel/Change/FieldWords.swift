internal import Flags
internal import Markup
internal import Service

/// The names and values of the fields of documents, for people.
struct FieldWords: PanelView {
    let context: PanelContext

    private static let labels: [String: (String, String)] = [
        "accent_color": ("Accent colour", "Color de acento"),
        "approvals": ("Approvals", "Aprobaciones"),
        "archived": ("Archived", "Archivado"), "attribute": ("Attribute", "Atributo"),
        "attributes": ("Attributes", "Atributos"), "branding": ("Branding", "Marca"),
        "bucket_by": ("Split by", "Reparto por"),
        "client_side": ("Available to browsers and apps", "Disponible para navegadores y apps"),
        "companies": ("Companies", "Empresas"), "description": ("Description", "Descripción"),
        "enabled": ("Turned on", "Encendido"), "end_date": ("Until", "Hasta"),
        "environment": ("Environment", "Entorno"),
        "environment_roles": ("Roles by environment", "Roles por entorno"),
        "excluded": ("Excluded", "Excluidos"), "expires_at": ("Expires", "Vence"),
        "flags": ("Flags", "Flags"),
        "host": ("Host", "Dominio"), "id": ("ID", "ID"), "included": ("Members", "Miembros"),
        "key": ("Key", "Clave"), "locale": ("Language", "Idioma"), "logo": ("Logo", "Logotipo"),
        "member": ("Member", "Miembro"), "name": ("Name", "Nombre"),
        "off_variation": ("Off variation", "Variación de apagado"),
        "on_variation": ("On variation", "Variación de encendido"),
        "overrides": ("Overrides", "Overrides"), "owner": ("Owner", "Responsable"),
        "plan": ("Plan", "Plan"),
        "prerequisites": ("Prerequisites", "Prerrequisitos"), "primary_color": ("Colour", "Color"),
        "quotas": ("Quotas", "Cuotas"), "region": ("Region", "Región"), "role": ("Role", "Rol"),
        "scopes": ("Scopes", "Alcances"),
        "rollout_percentage": ("Percentage", "Porcentaje"), "rules": ("Rules", "Reglas"),
        "schema": ("Schema", "Esquema"), "start_date": ("From", "Desde"),
        "status": ("State", "Estado"),
        "tags": ("Tags", "Etiquetas"), "target_companies": ("Companies", "Empresas"),
        "target_plans": ("Plans", "Planes"), "target_regions": ("Regions", "Regiones"),
        "target_roles": ("Roles", "Roles"),
        "targets": ("Individual users", "Usuarios individuales"),
        "temporary_until": ("Temporary until", "Temporal hasta"),
        "time_zone": ("Time zone", "Zona horaria"),
        "variations": ("Variations", "Variaciones"), "watches": ("Subscribers", "Suscriptores"),
        "web_origins": ("Web origins", "Orígenes web"), "weights": ("Split", "Reparto"),
        "writes_per_second": ("Writes per second", "Escrituras por segundo"),

        // Incidents, recoveries and pruning.
        "cause": ("Cause", "Causa"), "certificate": ("Certificate", "Certificado"),
        "kind": ("Kind", "Tipo"),
        "node": ("Node", "Nodo"), "resolved": ("Resolved", "Resuelto"),
        "started_at": ("Since", "Desde"),
        "previous_id": ("Previous cluster", "Clúster anterior"),
        "kept": ("Last revision kept", "Última revisión conservada"),
        "resumed": ("First new revision", "Primera revisión nueva"),
        "rows": ("Rows", "Filas"), "last_id": ("Last row", "Última fila"), "hash": ("Hash", "Hash"),
        "before_ms": ("Before", "Antes de"),
    ]

    func label(_ name: String) -> String { Self.labels[name].map { self.say($0.0, $0.1) } ?? name }

    /// What a field loses and gains; of a list only those elements, unless their order changes.
    func difference(
        _ name: String,
        _ before: Value,
        _ after: Value
    ) -> (removed: [String], added: [String]) {
        let (old, new) = (self.texts(name, before), self.texts(name, after))
        // Words can hide a difference, such as that between 5 and "5".
        guard old != new || old.isEmpty else {
            return (self.cut([before.json]), self.cut([after.json]))
        }
        let common = Set(old).intersection(new)
        guard old.filter(common.contains) == new.filter(common.contains) else {
            return (self.cut(old), self.cut(new))
        }
        return (
            self.cut(old.filter { !common.contains($0) }),
            self.cut(new.filter { !common.contains($0) })
        )
    }

    private func cut(_ texts: [String]) -> [String] {
        let (count, letters) = (PanelLimits.differencesMax, PanelLimits.differenceLettersMax)
        return texts.prefix(count).map { $0.count > letters ? $0.prefix(letters) + "…" : $0 }
            + (texts.count > count ? [self.more(texts.count - count)] : [])
    }

    /// One text for a value, or one for each element of a list.
    func texts(_ name: String, _ value: Value) -> [String] {
        let words = self.flagWords
        switch (name, value) {
        case ("client_side", .null): return self.texts(name, .bool(true))
        case (_, .null), (_, .string("")): return []
        case (_, .array(let elements)): return elements.flatMap { self.texts(name, $0) }
        case (_, .bool(let isSet)): return [isSet ? self.say("yes", "sí") : "no"]
        case ("rollout_percentage", .number(let percent)):
            return [self.format.percent(percent / 100, digits: 3)]
        case ("before_ms", .number(let time)):
            return Int64(exactly: time).map { [Timestamp(milliseconds: $0).rfc3339] } ?? []
        case ("status", .string(let text)):
            return [FlagStatus(rawValue: text).map(words.name) ?? text]
        case ("logo", .string(let url)):
            return [EmbeddedLogo(url: url).map { "\($0.format.rawValue) \($0.fingerprint)" } ?? url]
        case (_, .string(let text)):
            let isMoment = ["_date", "_at", "_until"].contains(where: name.hasSuffix)
            return [(isMoment ? try? self.format.moment(Timestamp(parsing: text)) : nil) ?? text]
        case ("attributes", .object(let fields)):
            return fields.map { "\($0.name): \($0.value.json)" }
        default: return (try? self.sentences(name, value, words)) ?? [value.json]
        }
    }

    private func sentences(_ name: String, _ value: Value, _ words: FlagWords) throws -> [String]? {
        switch name {
        case "rules" where value.fields["serve"] != nil:
            return [words.rule(try Rule(document: value))]
        case "rules":
            guard case .array(let clauses) = value.fields["clauses"] else {
                return [words.clauses([])]
            }
            return [words.clauses(try clauses.map { try Clause(document: $0) })]
        case "overrides": return [words.override(try Override(document: value))]
        case "prerequisites": return [words.prerequisite(try Prerequisite(document: value))]
        case "weights": return [words.shares([try WeightedVariation(document: value)])]
        case "targets":
            let target = try Target(document: value)
            return target.values.map { "\(target.attribute) \($0): \(target.variation)".trimmed }
        case "variations":
            let variation = try Variation(document: value)
            return ["\(variation.name) = \(variation.value.json)"]
        case "environment_roles":
            let exception = try EnvironmentRole(document: value)
            return ["\(exception.environment): \(exception.role.rawValue)"]
        default: return nil
        }
    }
}
