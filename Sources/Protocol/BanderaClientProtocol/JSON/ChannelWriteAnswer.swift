package import Flags

/// The result of a change of a notification channel.
package struct ChannelWriteAnswer: JSONAnswer {
    let action: String
    let name: String
    let isDryRun: Bool
    let revision: Revision
    /// A signing secret that the caller has made for the change.
    package var secret: String?

    package func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("action", self.action)
        json.member("channel", self.name)
        json.member("revision", self.revision.rawValue)
        if self.isDryRun { json.member("dry_run", true) }
        if let secret { json.member("secret", secret) }
        json.endObject()
    }
}

extension PutChannelRequest {
    package func document(of answer: WriteResponse) -> ChannelWriteAnswer {
        ChannelWriteAnswer(
            action: "put",
            name: self.name,
            isDryRun: self.isDryRun,
            revision: answer.revision
        )
    }
}

extension RemoveChannelRequest {
    package func document(of answer: WriteResponse) -> ChannelWriteAnswer {
        ChannelWriteAnswer(
            action: "remove",
            name: self.name,
            isDryRun: self.isDryRun,
            revision: answer.revision
        )
    }
}
