internal import BanderaWire
internal import Flags
internal import Service

extension Command {
    /// Refuses new names that a browser or `curl` takes for a way up: a call to the address of `..` would be one
    /// to what is above it.
    ///
    /// Asked before a command is proposed: earlier releases have accepted such names.
    func checkNames() throws(Status) {
        let name: String? =
            switch self {
            case .createFlag(_, let flag): flag.key.rawValue
            case .putSegment(_, let segment): segment.key
            case .putPlan(let plan): plan.id
            case .putCompany(let company): company.id
            case .putMember(let member): member.name
            case .createToken(let token): token.id
            default: nil
            }
        guard let name, name == "." || name == ".." else { return }
        throw .invalid(.nameMeansFolder(name))
    }
}
