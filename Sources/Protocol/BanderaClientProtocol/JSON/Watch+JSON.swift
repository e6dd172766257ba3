package import Flags

/// All flags of an environment, as a watch begins with them.
package struct FlagsSnapshot: JSONAnswer {
    package let environment: EnvironmentID
    package let revision: Revision
    package let flags: [Flag]

    package init(environment: EnvironmentID, revision: Revision, flags: [Flag]) {
        self.environment = environment
        self.revision = revision
        self.flags = flags
    }

    package func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("event", "snapshot")
        json.member("revision", self.revision.rawValue)
        json.member("environment", self.environment.description)
        json.member("flags", self.flags)
        json.endObject()
    }
}

extension Change: JSONAnswer {
    package func write(to json: inout JSONWriter) { self.write(to: &json, withPrograms: false) }

    /// Writes the change, for SDKs with the programs of its regular expressions.
    ///
    /// - Parameter asUrgent: asks an SDK to acknowledge it at once.
    package func write(to json: inout JSONWriter, withPrograms: Bool, asUrgent: Bool = false) {
        json.beginObject()
        json.member("event", self.event)
        json.member("revision", self.revision.rawValue)
        json.member("environment", self.environment.description)
        json.member("key", self.key)
        if asUrgent { json.member("urgent", true) }
        switch self.item {
        case .flag(let flag):
            json.name("flag")
            json.flag(flag, withPrograms: withPrograms)
        case .segment(let segment):
            json.member("segment", withPrograms ? segment.document.withPrograms : segment.document)
        case .segmentRemoved: json.member("segment", Value.null)
        }
        if let edit = self.edit {
            json.member("base", edit.base.rawValue)
            json.member("included", edit.included.members)
            json.member("excluded", edit.excluded.members)
        }
        json.endObject()
    }

    /// What the change is called.
    package var event: String {
        switch self.item {
        case .flag(let flag): flag.isArchived ? "archive" : "change"
        case .segment: self.edit == nil ? "segment" : "segment_edit"
        case .segmentRemoved: "segment_removed"
        }
    }

    /// The key of what changed.
    package var key: String {
        switch self.item {
        case .flag(let flag): flag.key.rawValue
        case .segment(let segment): segment.key
        case .segmentRemoved(let key): key
        }
    }
}

extension ListEdit {
    fileprivate var members: Value {
        .document(["added": .texts(self.added), "removed": .texts(self.removed)])
    }
}
