package import Doors
internal import Flags
package import Gateway
internal import MCP
internal import PeerProtocol
internal import Raft
internal import WebAssets

/// The doors of one client loop, by the port that they listen on.
package struct MountedDoors {
    package let binary: BinaryDoor
    package let web: WebRouter

    package init(binary: BinaryDoor, web: WebRouter) {
        self.binary = binary
        self.web = web
    }

    init(on loop: ClientLoop, _ shared: DoorServices) {
        let node = loop.services
        let tasks = RequestTasks()
        self.binary = BinaryDoor(
            host: loop,
            metrics: loop.metrics,
            logger: node.logger,
            drills: shared.drills,
            founders: FounderDoor(loop: loop)
        )
        self.web = WebRouter(
            host: loop,
            doors: [
                APIDoor(host: loop, streams: node.streams),
                OFREPDoor(host: loop),
                OTLPDoor(host: loop, joiner: shared.traces),
                MCPDoor(host: loop, tasks: tasks, version: ProductVersion.text),
                PublishedDoor(host: loop),
                PanelDoor(loop: loop, tasks: tasks, shared: shared),
                MonitoringDoor(loop: loop),
                FileDoor(),
            ],
            node: node.local.id.rawValue,
            region: node.local.region,
            metrics: loop.metrics,
            requestLog: node.requestLog
        )
    }
}

extension WebRouter {
    /// Creates a router with gRPC, whose responses are counted and logged.
    package convenience init(
        host: any DoorHost,
        doors: [any WebDoor],
        node: UInt64,
        region: String,
        metrics: ClientMetrics,
        requestLog: RequestLog
    ) {
        self.init(
            host: host,
            doors: doors,
            grpc: GRPCDoor(host: host) { call, status in
                metrics.count { $0.responses.count(status, at: .grpc) }
                requestLog.answered(call, status: status)
            },
            commonHeaders: NodeHeaders.identity(node: node, region: region),
            count: { status, call in
                let door = ResponseCounts.Door(call?.request.address.path.first)
                metrics.count { $0.responses.count(status, at: door) }
            },
            observe: requestLog.observe
        )
    }
}
