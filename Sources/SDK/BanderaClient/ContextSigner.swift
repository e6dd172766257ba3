internal import BanderaTLS
public import Flags

/// Signs who a context is about, on the application's server.
///
/// A cluster can require it for the token of an app or a web page (`bandera token create --context-key`):
/// then nobody who has the token can ask for the values of another user. The server gives each signed-in user
/// the signature of their own context.
public struct ContextSigner: Sendable {
    private let key: TLSConfiguration.PEM

    /// A signer with the private key in a PEM file.
    ///
    /// - Throws: ``BanderaError/Code/invalidConfiguration`` when the file has no Ed25519 key.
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

    /// The signature for ``ClientConfiguration/contextSignature`` and
    /// ``BanderaClient/setContext(_:signature:timeout:)``.
    ///
    /// It covers the environment, the targeting key, company, plan, role and region, not the attributes.
    ///
    /// - Throws: ``BanderaError/Code/invalidConfiguration`` when one of them has a line break.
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
