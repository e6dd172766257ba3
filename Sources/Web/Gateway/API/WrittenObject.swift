internal import BanderaClientProtocol
internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Service

/// What a write creates or replaces, or the proposal that it opens.
struct WrittenObject {
    /// Its address below the root of the API.
    private let path: [String]
    /// Its document; `nil` if it is gone.
    private let document: (FlagStore) -> (any JSONAnswer)?
    /// The permission that reading it requires.
    private let isReadable: (Authority) -> Bool

    /// Adds the address to the answer of a write, and the object if the caller may read it.
    static func add(
        _ write: WriteRequest,
        to answer: inout PackedAnswer,
        in store: FlagStore,
        for authority: Authority
    ) {
        // The tag of a write is its revision, and a dry run has none.
        guard let revision = UInt64(answer.tag).map({ Revision($0) }),
            let object = write.isProposal
                ? Self(proposal: revision, of: write.command) : Self.made(by: write.command)
        else { return }
        answer.location = object.path
        guard store.applied >= revision, authority.role.isHuman, object.isReadable(authority),
            let document = object.document(store)
        else { return }
        answer.addMember("object") { document.write(to: &$0) }
    }

    /// Whether a command would create its object.
    static func isMissing(for command: Command, in store: FlagStore) -> Bool {
        Self.made(by: command).map { $0.document(store) == nil } ?? false
    }

    /// Gives the answer to a write that changed nothing the tag that its flag or segment still has.
    static func correctTag(
        of answer: inout PackedAnswer,
        to write: WriteRequest,
        in store: FlagStore
    ) {
        guard !write.isProposal, let written = UInt64(answer.tag), store.applied.rawValue >= written
        else { return }
        let own: Revision? =
            switch write.command {
            case .updateFlag(let place, let key, _): store.flag(place, key)?.flag.revision
            case .putSegment(let place, let segment):
                store.segment(place, segment.key)?.stamped { store.segment(place, $0) }.revision
            default: nil
            }
        if let own, own.rawValue < written { answer.tag = "\(own)" }
    }

    private static func made(by command: Command) -> Self? {
        switch command {
        case .createFlag(let place, let flag): Self(flag: flag.key, in: place)
        case .updateFlag(let place, let key, _): Self(flag: key, in: place)
        case .putSegment(let place, let segment):
            Self(["segments", segment.key], in: place) { store in
                store.segment(place, segment.key)?.stamped { store.segment(place, $0) }.document
            }
        case .putEnvironment(let environment):
            Self([], in: environment.id, needs: .readTenancy) {
                $0.environment(environment.id)?.document
            }
        case .putOrganization(let organization):
            Self([], of: organization.id) {
                $0.organization(organization.id)?.withLogoPlaceholder.document
            }
        case .putPlan(let plan):
            Self(["plans", plan.id], of: plan.organization) { store in
                store.plans(of: plan.organization).first { $0.id == plan.id }?.document
            }
        case .putCompany(let company):
            Self(["companies", company.id], of: company.organization) {
                $0.company(company.id, of: company.organization)?.document
            }
        case .putMember(let member):
            Self(["members", member.name], of: member.organization, needs: .readAccess) {
                $0.member(named: member.name, of: member.organization)?.document
            }
        case .createToken(let token):
            Self(["tokens", token.id], of: token.organization, needs: .readAccess) {
                $0.token(token.id, of: token.organization)?.publicDocument
            }
        default: nil
        }
    }

    private init?(proposal id: Revision, of command: Command) {
        guard let place = ChangePart(command).place else { return nil }
        self.init(["proposals", "\(id)"], in: place, needs: .readReleases) { store in
            store.proposals(in: place, includeFinished: true)?.first { $0.id == id }?.document
        }
    }

    private init(flag key: FlagKey, in place: EnvironmentID) {
        self.init(["flags", key.rawValue], in: place) { store in
            store.flag(place, key).map { GetFlagResponse(flag: $0.flag, revision: store.applied) }
        }
    }

    /// An object of an environment.
    private init(
        _ path: [String],
        in place: EnvironmentID,
        needs action: AccessAction = .readFlags,
        _ document: @escaping (FlagStore) -> (any JSONAnswer)?
    ) {
        self.path = ["environments", place.organization, place.environment] + path
        self.document = document
        self.isReadable = { $0.permits(action, in: place) }
    }

    /// An object of an organization, or of the platform if that is empty.
    private init(
        _ path: [String],
        of organization: String,
        needs action: AccessAction = .readTenancy,
        _ document: @escaping (FlagStore) -> (any JSONAnswer)?
    ) {
        self.path = (organization.isEmpty ? [] : ["organizations", organization]) + path
        self.document = document
        self.isReadable = { $0.permits(action, organization: organization) }
    }
}
