internal import BanderaCrypto
internal import Flags
internal import WebClient

/// E-mail as in RFC 5322.
extension MessageWriter {
    /// Gives lines of 76 characters in Base64.
    private static let bodyLineBytes = 57
    /// Keeps a header line with an encoded word within 76 characters.
    private static let wordBytesMax = 39

    func mail(
        _ event: NotificationEvent,
        from sender: MailAddress,
        to recipients: [MailAddress]
    ) -> String {
        let date = HTTPDate.text(max(0, Int(self.now.milliseconds / 1_000)))
        let header = [
            "Date: \(date.replacing("GMT", with: "+0000"))",
            "From: Bandera <\(sender.text)>",
            "To: \(recipients.map(\.text).joined(separator: ",\r\n "))",
            "Subject: \(Self.encodedWords(self.headline(event)))",
            "Message-ID: <\(event.id).\(self.channel.name)@\(sender.domain)>",
            "Auto-Submitted: auto-generated",
            "MIME-Version: 1.0",
            "Content-Type: text/plain; charset=utf-8",
            "Content-Transfer-Encoding: base64",
        ]
        let bytes = self.lines(event).flatMap { "\($0)\r\n".utf8 }
        let body = stride(from: 0, to: bytes.count, by: Self.bodyLineBytes).map {
            Base64.encode(Array(bytes[$0...].prefix(Self.bodyLineBytes)))
        }
        return (header + [""] + body + [""]).joined(separator: "\r\n")
    }

    /// RFC 2047: each word consists of whole characters.
    private static func encodedWords(_ text: String) -> String {
        var words: [[UInt8]] = []
        var word: [UInt8] = []
        for scalar in text.unicodeScalars {
            if word.count + scalar.utf8.count > self.wordBytesMax {
                words.append(word)
                word = []
            }
            word += scalar.utf8
        }
        return (words + [word]).map { "=?utf-8?B?\(Base64.encode($0))?=" }.joined(
            separator: "\r\n "
        )
    }
}
