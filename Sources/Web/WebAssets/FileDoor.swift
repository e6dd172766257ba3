internal import BanderaWire
package import Gateway

/// The static files at `/sdk` and `/shop`.
package struct FileDoor: WebDoor {
    package init() {}

    package var takesTokens: Bool { false }

    package func serves(_ path: [String]) -> Bool {
        BrowserFiles.folders.contains { path.first?.hasPrefix($0) == true }
    }

    package func answer(_ call: WebCall) {
        guard let file = BrowserFiles.response(for: call.request) else {
            return call.refuse(.noSuchPath)
        }
        call.respond(file)
    }
}
