public import ServiceLifecycle

extension BanderaClient: Service {
    /// Waits until the program or the client shuts down, and shuts the client down: for a `ServiceGroup`.
    ///
    /// The client works from its creation on, whether this runs or not.
    public func run() async throws {
        await cancelWhenGracefulShutdown {
            for await _ in self.changes {}
        }
        await self.shutdown()
    }
}
