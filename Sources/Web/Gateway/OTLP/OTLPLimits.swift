/// The limits of traces; `Clients/OpenTelemetry.md` lists them.
package enum OTLPLimits {
    /// Bytes of a batch after decompression, and its JSON values.
    package static let batchBytesMax = GatewayLimits.bodyBytesMax
    static let jsonValuesMax = 500_000
    /// Spans of a batch, and its evaluations.
    package static let spansMax = 20_000
    static let evaluationsMax = 20_000
    /// Spans from an evaluation up to its request.
    static let depthMax = 128
    /// Context attributes of one event, span or resource; further ones are ignored.
    static let attributesMax = 16
    /// Bytes of a name or a value; a longer one is ignored.
    static let textBytesMax = 256
    /// How long evaluations wait for the span of their request, and their memory for each organization.
    package static let waitMilliseconds: Int64 = 300_000
    package static let waitingBytesMax = 8 << 20
    /// Batches of one organization that an event loop has in progress.
    static let batchesPerOrganizationMax = 4
}
