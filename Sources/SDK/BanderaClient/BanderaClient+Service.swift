public import ServiceLifecycle

extension BanderaClient: Service {
    /// Runs the client in a `ServiceGroup` and shuts it down when the service ends.
    ///
    /// The call returns after a graceful shutdown, task cancellation or ``shutdown()``. The client
    /// starts working when it is created, whether or not you call this method.
    public func run() async throws {
        await cancelWhenGracefulShutdown {
            for await _ in self.changes {}
        }
        await self.shutdown()
    }
}
