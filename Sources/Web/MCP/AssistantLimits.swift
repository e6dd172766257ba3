/// The limits of the Model Context Protocol server.
enum AssistantLimits {
    /// One JSON-RPC message: enough for the largest flag.
    static let messageBytesMax = 1 << 20
    /// The data in the result of a tool, which must fit into a model's context.
    static let resultBytesMax = 48 << 10
    /// The items in one page of a list.
    static let pageItemsMax = 100
    /// An error text, which may quote the request.
    static let errorScalarsMax = 2_000
    /// How long a client may cache the list of tools.
    static let cacheMilliseconds = 60_000
}
