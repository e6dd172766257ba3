internal import Flags

/// The words that people put above a column of IDs.
extension IDList {
    private static let general = ["id", "identifier", "identificador", "key", "clave"]
    /// Words for a company, without the ID after or before them.
    private static let accounts = [
        "org", "organization", "organisation", "organización", "tenant", "workspace", "account",
        "cuenta",
    ]
    /// Words for a company that can also mean a user.
    private static let customers = ["customer", "client", "cliente", "team"]
    private static let mail = ["email", "email address", "mail", "correo", "correo electrónico"]

    /// Words that head a single column, but choose none in a table.
    static let otherHeadings = [
        "tenant", "contact", "contacto", "organization", "organisation", "organización",
        "workspace",
    ]

    /// The usual headings of the values of an attribute; an earlier one is preferred.
    static func headings(for attribute: String) -> [String] {
        switch attribute {
        case "", Flag.targetingKeyName:
            let own = [
                Flag.targetingKeyName, "user id", "id usuario", "id de usuario", "id del usuario",
                "user uuid",
            ]
            let others = [
                "uid", "uuid", "customer id", "id cliente", "user", "username", "usuario",
                "customer", "cliente", "account", "cuenta", "account id", "client id", "member id",
                "person id", "distinct id", "external id",
            ]
            return own + Self.general + others + Self.mail
        case "company": return CompanySheet.columns.prefix(2).flatMap { $0.aliases + [$0.name] }
        case "email": return Self.mail
        default: return [attribute] + Self.general
        }
    }

    /// Whether a heading can only be that of companies.
    package static func namesCompanies(_ heading: String) -> Bool {
        [
            "company", "company id", "companies", "empresa", "id empresa", "id de empresa",
            "empresas",
        ]
        .map(SheetColumn.folded).contains(SheetColumn.folded(heading))
    }

    /// Whether it is one of companies, which some applications also take as their users.
    package static func suggestsCompanies(_ heading: String) -> Bool {
        Self.namesCompanies(heading)
            || Self.rank(of: heading, among: ["company name", "nombre de empresa"]) != nil
            || Self.isID(heading, of: Self.accounts)
                && Self.rank(of: heading, among: Self.headings(for: "")) == nil
    }

    /// Whether a heading mentions users.
    package static func namesUsers(_ heading: String) -> Bool {
        ["user", "usuario"].contains(where: heading.lowercased().contains)
    }

    /// Whether a heading is that of addresses, accounts or names, which are read for lack of a known column of IDs.
    static func isSubstitute(_ heading: String, for attribute: String) -> Bool {
        guard attribute != "company" else {
            return ["name", "nombre"].contains(where: heading.lowercased().contains)
        }
        return ["", Flag.targetingKeyName].contains(attribute)
            && Self.rank(of: heading, among: Self.mail + ["account", "account id", "cuenta"]) != nil
    }

    /// Whether a heading is that of IDs, and does not say of what.
    static func isGeneral(_ heading: String) -> Bool {
        Self.rank(of: heading, among: Self.general) != nil
    }

    /// A heading that suggests that a general one is about other things than an attribute, such as tickets.
    static func specificHeading(among headings: [String], for attribute: String) -> String? {
        guard attribute == "company" else {
            let isOfUsers = ["", Flag.targetingKeyName].contains(attribute)
            return headings.first { isOfUsers && Self.namesUsers($0) && Self.endsInID($0) }
        }
        let isOfPeople = headings.contains {
            Self.rank(of: $0, among: Self.mail + ["user", "user id", "username", "usuario"]) != nil
                && !Self.canCount($0)
        }
        return headings.first {
            Self.isID($0, of: Self.accounts + Self.customers)
                || isOfPeople && Self.namesCompanies($0)
        }
    }

    /// Whether a column beside the numbers of rows can have the values of an attribute.
    static func canHaveValues(_ heading: String, of attribute: String) -> Bool {
        guard attribute != "company" else {
            return Self.rank(of: heading, among: Self.accounts + Self.customers) != nil
        }
        return ["", Flag.targetingKeyName].contains(attribute)
            && (Self.rank(of: heading, among: ["user", "usuario"]) != nil
                || Self.endsInID(heading) && !Self.isID(heading, of: Self.accounts)
                    && !Self.namesCompanies(heading))
    }

    private static func isID(_ heading: String, of things: [String]) -> Bool {
        let names = things.flatMap { ["\($0) id", "id \($0)", "id de \($0)"] }
        return Self.rank(of: heading, among: names) != nil
    }

    /// Whether a heading can also be that of a number of people, as in `Company,Users`.
    static func canCount(_ heading: String) -> Bool {
        ["users", "usuarios", "customers", "clientes", "accounts", "cuentas"].contains(
            heading.lowercased()
        )
    }

    /// Whether a name ends with the word ID, as `distinct_id` and `accountId` do.
    static func endsInID(_ name: String) -> Bool {
        ["_id", "-id", " id", ".id", "_uuid", " uuid"].contains(where: name.lowercased().hasSuffix)
            || ["Id", "ID"].contains(where: name.hasSuffix)
                && name.dropLast(2).allSatisfy(\.isLetter)
                && name.dropLast(2).last?.isLowercase == true
    }

    /// The position of a heading among some, in the singular or the plural.
    static func rank(of heading: String, among names: [String]) -> Int? {
        let folded = SheetColumn.folded(heading)
        return names.lazy.map(SheetColumn.folded).firstIndex { [$0, $0 + "s"].contains(folded) }
    }

    /// The position of the first of some headings that a row has.
    static func column(in row: SheetRow, _ names: [String]) -> Int? {
        let folded = row.cells.map(SheetColumn.folded)
        return names.lazy.map(SheetColumn.folded).flatMap { [$0, $0 + "s"] }.compactMap(
            folded.firstIndex
        ).first
    }
}
