internal import Accounts

/// The attestation object of a new passkey.
enum PasskeyFuzz {
    static func run(_ input: [UInt8]) {
        guard let attestation = Attestation(input) else { return }
        precondition(
            (1...1_023).contains(attestation.credentialID.count),
            "the ID of a credential has a wrong length"
        )
        precondition(
            Attestation(input.dropLast()) == nil && Attestation(input + [0]) == nil,
            "an attestation object has two ends"
        )
    }
}
