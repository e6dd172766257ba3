internal import BanderaCrypto
package import Flags
package import WebClient

/// Writes and signs the messages of a channel.
package struct MessageWriter: Sendable {
    /// What is sent in one attempt.
    package enum Message: Sendable {
        case request(OutgoingRequest)
        case mail(OutgoingMail)
    }

    let channel: ChannelSettings
    let cluster: String
    /// The URL of the event's page in the panel.
    let link: String?
    let now: Timestamp

    package init(channel: ChannelSettings, cluster: String, link: String?, now: Timestamp) {
        self.channel = channel
        self.cluster = cluster
        self.link = link
        self.now = now
    }

    /// The message for a batch; only Sentry and Alertmanager take more than one event.
    package func message(for batch: EventBatch) -> Message {
        let event = batch.first
        switch self.channel.receiver {
        case .webhook(let url, let key):
            let body = self.webhook(event).json
            let seconds = self.now.milliseconds / 1_000
            let signature = SHA256.hmac(Array("\(event.id).\(seconds).\(body)".utf8), key: key)
            return self.post(
                body,
                to: url,
                headers: [
                    ("webhook-id", event.id), ("webhook-timestamp", "\(seconds)"),
                    ("webhook-signature", "v1,\(Base64.encode(signature))"),
                ]
            )
        case .slack(let url): return self.post(self.slack(event).json, to: url)
        case .alertmanager(let url):
            return self.post(Value.array(batch.events.flatMap(self.alertmanager)).json, to: url)
        case .sentry(let url, let key):
            let body = Value.document([
                "data": .array(batch.events.flatMap(self.sentry)), "meta": ["version": 1],
            ]).json
            let signature = SHA256.hmac(Array(body.utf8), key: key)
            return self.post(
                body,
                to: url,
                headers: [("X-Sentry-Signature", signature.hexadecimal)]
            )
        case .email(let server, let sender, let recipients):
            let text = self.mail(event, from: sender, to: recipients)
            var mail = OutgoingMail(
                server: server,
                sender: sender,
                recipients: recipients,
                text: text
            )
            mail.credentials = self.channel.credentials
            // A person waits for the result of a test, and it is not repeated.
            if case .test = event.subject { mail.waitsForSlowServer = false }
            return .mail(mail)
        }
    }

    func text(_ event: NotificationEvent) -> EventText {
        EventText(event: event, language: self.channel.language)
    }

    func headline(_ event: NotificationEvent) -> String {
        EventText.line("[\(self.cluster)] \(self.text(event).title)")
    }

    /// The whole message for people.
    func lines(_ event: NotificationEvent) -> [String] {
        [self.headline(event)] + self.text(event).details + (self.link.map { [$0] } ?? [])
    }

    private func post(
        _ json: String,
        to url: RemoteURL,
        headers: [(name: String, value: String)] = []
    ) -> Message {
        var request = OutgoingRequest(url)
        request.body = json
        request.headers = [("Content-Type", "application/json")] + headers
        request.credentials = self.channel.credentials
        request.needsResponseBody = false
        request.destinations = self.channel.destinations
        return .request(request)
    }
}
