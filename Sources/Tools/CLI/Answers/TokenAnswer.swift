internal import BanderaClientProtocol
internal import BanderaCrypto
internal import Flags

/// A new token with its secret.
struct TokenAnswer: JSONAnswer {
    let change: WriteAnswer
    let secret: TokenSecret

    func write(to json: inout JSONWriter) {
        json.beginObject()
        self.change.writeMembers(to: &json)
        json.member("secret", self.secret.text)
        json.endObject()
    }
}
