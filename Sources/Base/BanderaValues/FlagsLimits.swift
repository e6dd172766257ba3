/// The limits of names, documents and times.
///
/// The module `Flags` adds those of flags and tenants.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public enum FlagsLimits {
    /// The maximum size of an organization's or environment's ID, in UTF-8 bytes.
    public static let tenantBytesMax = 64
    /// The maximum size of a plan's, company's or region's ID, in UTF-8 bytes.
    public static let identifierBytesMax = 128
    /// The maximum size of a display name, in UTF-8 bytes.
    public static let nameBytesMax = 256
    /// The maximum number of differences that a document comparison lists individually.
    public static let differencesMax = 1_000
    /// The maximum nesting depth of arrays and objects in a value.
    public static let valueDepthMax = 16
    /// The maximum size of a JSON file or stored document, in bytes.
    public static let documentBytesMax = 16 << 20
    /// The maximum nesting depth of arrays and objects in a JSON document.
    public static let documentDepthMax = 64
    /// The maximum number of values in a JSON document.
    public static let documentValuesMax = 2_000_000
    /// The earliest timestamp that RFC 3339 can represent: the start of the year 0000.
    public static let timestampMin = Timestamp(milliseconds: -62_167_219_200_000)
    /// The latest timestamp that RFC 3339 can represent: the last millisecond of the year 9999.
    public static let timestampMax = Timestamp(milliseconds: 253_402_300_799_999)
}
