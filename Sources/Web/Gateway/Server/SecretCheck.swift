internal import BanderaCrypto
internal import BanderaValues
internal import BanderaWire

/// Refuses secrets that are not where they belong: servers, proxies and browsers write addresses down.
enum SecretCheck {
    private static let names = ["token", "access_token", "api_key", "apikey", "authorization"]

    static func check(_ request: WebRequest, hasToken: Bool) throws(Status) {
        guard hasToken || request.header("authorization") == nil else {
            throw Status(
                code: .unauthenticated,
                message: "the header Authorization must be the word Bearer, a blank and the token",
                detail: ErrorDetail(reason: .tokenRefused)
            )
        }
        let found = request.address.query.first { parameter in
            self.names.contains(parameter.name.lowercased())
                || TokenSecret.isSecret(parameter.value)
        }
        let place: String
        if let found {
            place = "the parameter \(found.name)"
        } else if request.address.path.contains(where: TokenSecret.isSecret) {
            place = "the path"
        } else {
            return
        }
        throw Status(
            code: .invalidArgument,
            message:
                "\(place) has a secret, and addresses are kept in logs: revoke the "
                + "token, and send the new one in the header Authorization: Bearer",
            detail: ErrorDetail(reason: .secretInAddress)
        )
    }
}
