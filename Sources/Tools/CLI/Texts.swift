internal import Declarative

/// Messages that more than one place in the program prints.
///
/// Messages of a single place are written there.
enum Texts {
    static func unreachableDuringRollback(_ node: UInt64, in region: String) -> String {
        "node \(node) (\(Table.printable(region))) is unreachable; if it runs, "
            + "clients that reach no other node still have the feature"
    }

    /// The beginning of an error, such as `cannot create flag new_search`.
    static func cannot(_ action: String, _ object: String) -> String {
        "cannot \(action) \(object)"
    }

    static func cannotCombine(_ first: String, _ second: String) -> String {
        "\(first) and \(second) cannot be used together"
    }

    /// One node or several, such as `nodes 1, 3`.
    static func nodes(_ ids: [UInt64]) -> String {
        ids.count == 1
            ? "node \(ids[0])" : "nodes " + ids.map(String.init).joined(separator: ", ")
    }
}

/// Options and arguments with invalid values.
extension Texts {
    static func invalidEndpoint(_ text: String, from source: String) -> String {
        "'\(text)' (\(source)) is not an endpoint: expected host:port or [address]:port"
    }

    static func invalidDuration(_ text: String, from source: String) -> String {
        let unit = text.drop { $0.isASCII && $0.isNumber }
        let problem =
            unit.count < text.count && ["", "ms", "s", "m"].contains(String(unit))
            ? "is out of range: expected at least 1ms, and at most a day"
            : "is not a duration: expected a number with ms, s or m, such as 500ms"
        return "'\(text)' (\(source)) \(problem)"
    }

    static func invalidJSON(_ text: String) -> String {
        "'\(text)' is not valid JSON: write strings in double quotes, such as '\"blue\"'"
    }

    static func invalidNode(_ text: String) -> String {
        "'\(text)' is not a node ID: expected a number from 1"
    }

    static func invalidCount(_ count: Int, option: String) -> String {
        "\(option) must be at least 1, not \(count)"
    }

    static func invalidChoice(_ text: String, option: String, _ allowed: [String]) -> String {
        "invalid value '\(text)' for \(option): expected \(allowed.joined(separator: ", "))"
    }
}

/// Missing settings, and what to do when something is not found or not available.
extension Texts {
    static let noEndpoint = "no endpoint is set"
    static let nextNoEndpoint =
        "run 'bandera login URL' with the address of your panel, or use --endpoints host:port (see 'bandera explain settings')"
    static let noEnvironment = FileTexts.noEnvironment
    static let nextNoEnvironment =
        "use --environment organization/environment, such as acme/production, or set "
        + "BANDERA_ENVIRONMENT"
    static let noCredentials = "no credentials are set"
    static let nextNoCredentials =
        "run 'bandera login', use --ca with --certificate and --key, or set BANDERA_CA with BANDERA_CERTIFICATE and "
        + "BANDERA_KEY, or with BANDERA_TOKEN"
    static let noOrganization = FileTexts.noOrganization
    static let nextNoOrganization =
        "use --organization, or --environment with an environment of the organization"

    static let nextUnavailable =
        "check --endpoints, and that a node is running there; 'bandera cluster status' lists the "
        + "nodes"
    static let nextUnverified =
        "start the node or repair its connection, and verify again; to replace a lost node, follow "
        + "'bandera help cluster replace'"
    static let nextNoLeader =
        "a leader needs a majority of the nodes: 'bandera cluster status' shows which are missing; "
        + "if this region is cut off, run the command in another one"
    static let nextNodeNotFound = "'bandera cluster status' lists the nodes and their IDs"

    /// - Parameter group: the first word of the command.
    static func nextNotFound(after group: String?) -> String {
        if let group, ["segment", "schedule", "proposal"].contains(group) {
            return "check the name and the environment; 'bandera \(group) list' shows what exists"
        }
        return
            "check the name and the environment; 'list' shows what exists, as in 'bandera flag list'; "
            + "each environment has its own flags, and 'flag promote' copies one"
    }
}
