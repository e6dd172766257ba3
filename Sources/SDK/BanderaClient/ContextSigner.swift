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
    /// targeting key, company, plan, role and region. It does not cover custom attributes.
    ///
    /// - Throws: ``BanderaError/Code/invalidConfiguration`` if a signed field contains a line
    ///   break.
    public func signature(
        of context: EvaluationContext,
        in environment: EnvironmentID
    ) throws(BanderaError) -> String {
        guard let text = context.signedText(in: environment) else {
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
