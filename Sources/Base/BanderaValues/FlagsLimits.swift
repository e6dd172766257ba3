/// The limits of names, documents and times.
///
/// The module `Flags` adds those of flags and tenants.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public enum FlagsLimits {
    /// UTF-8 bytes of an organization's or environment's id.
    public static let tenantBytesMax = 64
    /// UTF-8 bytes of a plan's, company's or region's id.
    public static let identifierBytesMax = 128
    /// UTF-8 bytes of a display name.
    public static let nameBytesMax = 256
    /// Differences that one comparison of documents names one by one.
    public static let differencesMax = 1_000
    /// How deep arrays and objects may nest in a value.
    public static let valueDepthMax = 16
    /// Bytes of a JSON text that is read: a file, or a recorded document.
    public static let documentBytesMax = 16 << 20
    /// How deep arrays and objects may nest in a JSON text.
    public static let documentDepthMax = 64
    /// Values in a JSON text.
    public static let documentValuesMax = 2_000_000
    /// The first and the last moment that RFC 3339 can write: years 0000 through 9999.
    public static let timestampMin = Timestamp(milliseconds: -62_167_219_200_000)
    /// The last millisecond of the year 9999.
    public static let timestampMax = Timestamp(milliseconds: 253_402_300_799_999)
}
