package import Flags

/// Resources, which the state machine keeps without interpreting them: nodes check their content before they write it.
extension FlagStore {
    /// A resource; `nil` if there is none.
    package func resource(_ kind: String, _ name: String, of organization: String) -> Resource? {
        self.resources[kind]?[organization]?[name]
    }

    /// An organization's resources of a kind, sorted by name.
    package func resources(_ kind: String, of organization: String) -> [Resource] {
        self.resources[kind]?[organization]?.values.sorted { $0.name < $1.name } ?? []
    }

    /// The organizations that have resources of a kind, in an order that differs between nodes.
    package func organizations(withResources kind: String) -> [String] {
        self.resources[kind].map { Array($0.keys) } ?? []
    }

    mutating func change(
        _ change: ResourceChange,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        let organization = change.organization
        guard organization.isEmpty || self.organization(organization) != nil else {
            throw .noOrganization(organization)
        }
        var (store, effects): (FlagStore, [Effect]) = (self, [])
        for edit in change.edits {
            var resource = edit.resource
            resource.organization = organization
            let before = store.resource(resource.kind, resource.name, of: organization)
            guard edit.isUnconditional || resource.revision == before?.revision ?? .zero else {
                throw Refusal(code: .stale, message: .resourceChanged(resource.name))
            }
            if edit.isRemoval, before == nil { continue }
            if !edit.isRemoval { try store.checkRoom(for: resource, isNew: before == nil) }
            resource.revision = stamp.revision
            effects.append(edit.isRemoval ? store.remove(resource) : store.keep(resource))
            let after = edit.isRemoval ? nil : resource
            if change.isRecorded { effects += store.history(from: before, to: after, stamp) }
        }
        self = store
        return effects
    }

    mutating func keep(_ resource: Resource) -> Effect {
        self.resources[resource.kind, default: [:]][resource.organization, default: [:]][
            resource.name
        ] = resource
        if let entry = ReceiptOrder.Entry(resource) { self.receipts.insert(entry) }
        return .resource(resource)
    }

    /// Removes the resources of an organization that `isGone` selects.
    mutating func removeResources(
        of organization: String,
        where isGone: (Resource) -> Bool
    ) -> [Effect] {
        self.resources.keys.sorted().flatMap { self.resources($0, of: organization) }.filter(isGone)
            .map { self.remove($0) }
    }

    mutating func remove(_ resource: Resource) -> Effect {
        if let entry = ReceiptOrder.Entry(resource) { self.receipts.remove(entry) }
        let (kind, organization) = (resource.kind, resource.organization)
        self.resources[kind]?[organization]?[resource.name] = nil
        if self.resources[kind]?[organization]?.isEmpty == true {
            self.resources[kind]?[organization] = nil
        }
        return .resourceRemoved(resource)
    }

    private func checkRoom(for resource: Resource, isNew: Bool) throws(Refusal) {
        let organization = resource.organization
        guard resource.member.isEmpty || self.member(resource.member, of: organization) != nil
        else {
            throw .missing(.member(resource.member), in: organization)
        }
        let (countMax, bytesMax) = (
            FlagStoreLimits.resourcesPerKindMax, FlagStoreLimits.resourceBytesMax
        )
        // Swift and SQLite must agree on which names are equal, and on their order.
        guard resource.path.joined().utf8.allSatisfy({ (0x20..<0x7F).contains($0) }) else {
            throw Refusal(code: .invalid, message: .resourceNameNotASCII(resource.name))
        }
        guard resource.document.json.utf8.count <= bytesMax else {
            throw Refusal(
                code: .limitExceeded,
                message: .resourceTooLarge(resource.kind, bytesMax >> 10)
            )
        }
        guard !isNew || self.resources[resource.kind]?[organization]?.count ?? 0 < countMax else {
            throw .tooMany(.verbatim(resource.kind), countMax)
        }
    }

    /// The row of a changed resource, if it has content.
    ///
    /// A member's resource is a change of the member, so that erasing finds it.
    private func history(
        from before: Resource?,
        to after: Resource?,
        _ stamp: CommandStamp
    ) -> [Effect] {
        guard let resource = after ?? before else { return [] }
        let isPersonal = !resource.member.isEmpty
        guard isPersonal || resource.content != .null else { return [] }
        let document = { (resource: Resource?) -> Value in
            guard isPersonal else { return resource?.content ?? .null }
            return .object(resource.map { [Value.Field(name: $0.kind, value: $0.content)] } ?? [])
        }
        var row = ObjectHistoryRow(
            organization: resource.organization,
            kind: isPersonal ? .member : .organization,
            subject: isPersonal ? resource.member : resource.name,
            revision: stamp.revision,
            time: self.time,
            actor: stamp.actor,
            action: isPersonal
                ? .update : before == nil ? .create : after == nil ? .remove : .update,
            reason: stamp.reason,
            before: document(before),
            after: document(after),
            token: stamp.memberToken
        )
        if !isPersonal { row.newerKind = resource.kind }
        return [.history(row)]
    }
}

extension Resource {
    /// The kind of the records of named sources; their names start with their environment, with which they are removed.
    package static let sourceKind = "source_record"

    /// Its key among all resources.
    package var path: [String] { [self.organization, self.kind, self.name] }
}
