package import BanderaWire
package import CBanderaMessages
package import Flags

extension ProtobufCBinaryData {
    /// A key, a tenant's name, a region: short.
    package func identifier(_ field: String) throws(WireError) -> String {
        try self.string(byteCountMax: ClientProtocolLimits.identifierBytesMax, field)
    }

    /// What people read.
    package func text(_ field: String) throws(WireError) -> String {
        try self.string(byteCountMax: ClientProtocolLimits.textBytesMax, field)
    }

    /// A field of a context.
    func contextField(_ field: String) throws(WireError) -> String {
        try self.string(byteCountMax: ClientProtocolLimits.contextBytesMax, field)
    }

    /// A document in a row of history.
    package func json(_ field: String) throws(WireError) -> String {
        try self.string(byteCountMax: ClientProtocolLimits.auditDocumentBytesMax, field)
    }
}

/// Reads a list of what is short: keys, names of variations, tags.
package func readIdentifiers(
    _ count: Int,
    _ array: UnsafeMutablePointer<ProtobufCBinaryData>?,
    max: Int,
    _ field: String
) throws(WireError) -> [String] {
    try readStrings(
        count,
        array,
        max: max,
        byteCountMax: ClientProtocolLimits.identifierBytesMax,
        field
    )
}

/// Reads a list of what people read, such as warnings.
package func readTexts(
    _ count: Int,
    _ array: UnsafeMutablePointer<ProtobufCBinaryData>?,
    max: Int,
    _ field: String
) throws(WireError) -> [String] {
    try readStrings(count, array, max: max, byteCountMax: ClientProtocolLimits.textBytesMax, field)
}

/// Reads a number that is neither infinite nor none.
package func finite(_ number: Double, _ field: String) throws(WireError) -> Double {
    guard number.isFinite else {
        throw WireError(code: .outOfRange, message: "\(field) is not finite")
    }
    return number
}

extension RolloutPercentage {
    /// Reads a percentage, 0 through 100,000 thousandths.
    package init(received thousandths: UInt32) throws(WireError) {
        guard let rollout = RolloutPercentage(thousandths: thousandths) else {
            throw WireError(code: .outOfRange, message: "a rollout of \(thousandths)/100000")
        }
        self = rollout
    }
}

package typealias RawFlagID = Bandera__Flags__V1__FlagId

extension Arena {
    /// Builds the name of a flag.
    package func flagID(
        _ environment: EnvironmentID,
        _ key: FlagKey
    ) -> UnsafeMutablePointer<RawFlagID> {
        self.message(bandera__flags__v1__flag_id__init) {
            $0.environment = environment.build(in: self)
            $0.key = self.bytes(key.rawValue)
        }
    }
}

/// Reads where the flag lives that a message names.
package func readPlace(of flag: UnsafeMutablePointer<RawFlagID>?) throws(WireError) -> EnvironmentID
{
    try readMessage(try require(flag, "flag").pointee.environment, "environment")
}

/// Reads the key of the flag that a message names.
package func readKey(of flag: UnsafeMutablePointer<RawFlagID>?) throws(WireError) -> FlagKey {
    FlagKey(try require(flag, "flag").pointee.key.identifier("key"))
}
