internal import BanderaCrypto
internal import BanderaTLS
public import Flags

/// Signs the identity in an evaluation context, on your application server.
///
/// The token of an app or a web page can require signed contexts
/// (`bandera token create --context-key`). A holder of the token then cannot request another user's
/// values. Your server gives each signed-in user the signature of their own context.
public struct ContextSigner: Sendable {
    private let key: TLSConfiguration.PEM

    /// Creates a signer from the private key in a PEM file.
    /// - Throws: ``BanderaError/Code/invalidConfiguration`` if the file is unreadable or contains
    ///   no Ed25519 key.
    public init(keyPath: String) throws(BanderaError) {
        do throws(TLSError) {
            // Read once: the file may be renewed while contexts are signed.
            let text = try ContextSignature.read(keyPath)
            _ = try ContextSignature.publicKey(of: .text(text))
            self.key = .text(text)
        } catch {
            throw BanderaError(
                .invalidConfiguration,
                "cannot sign contexts with \(keyPath): it is not the key that 'bandera token create "
                    + "--context-key' writes"
            )
        }
    }

    /// Returns the signature of `context` in `environment`.
    ///
    /// Pass it to ``ClientConfiguration/contextSignature`` or
    /// ``BanderaClient/setContext(_:signature:timeout:)``. The signature covers the environment,
    /// targeting key, company, plan, role and region. It does not cover custom attributes: if rules
    /// use them, call ``signature(of:in:unsignedAttributes:)``.
    ///
    /// - Throws: ``BanderaError/Code/invalidConfiguration`` if a signed field contains a line
    ///   break.
    public func signature(
        of context: EvaluationContext,
        in environment: EnvironmentID
    ) throws(BanderaError) -> String {
        try self.sign(context.signedText(in: environment))
    }

    /// Returns a signature of `context` in `environment` that also covers its attributes.
    ///
    /// The device cannot add, change or omit an attribute, except those named in `unsignedAttributes`.
    /// The signature contains the signed attributes, and can have up to 16 KiB.
    ///
    /// - Throws: ``BanderaError/Code/invalidConfiguration`` if a built-in field contains a line
    ///   break.
    public func signature(
        of context: EvaluationContext,
        in environment: EnvironmentID,
        unsignedAttributes: [String]
    ) throws(BanderaError) -> String {
        let json = SignedAttributes(of: context, except: unsignedAttributes).document.json
        let encoded = Base64Address.encode(Array(json.utf8))
        return try encoded + "."
            + self.sign(context.signedText(in: environment, attributes: encoded))
    }

    private func sign(_ text: String?) throws(BanderaError) -> String {
        guard let text else {
            throw BanderaError(
                .invalidConfiguration,
                "cannot sign a context whose texts have line breaks"
            )
        }
        do throws(TLSError) {
            return try ContextSignature.sign(text, with: self.key)
        } catch {
            throw BanderaError(.invalidConfiguration, "cannot sign a context: \(error.message)")
        }
    }
}
