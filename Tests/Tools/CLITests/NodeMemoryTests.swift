import Administration
import BanderaClient
import BanderaClientProtocol
import Flags
import FoundationEssentials
import Testing

@testable import CLI

@Suite struct NodeMemoryTests {
    private let folder = "\(FileManager.default.temporaryDirectory.path)/nodes-\(UUID())"

    private func memory(_ endpoint: String, minute: Int64) throws -> NodeMemory {
        var given = GivenSettings()
        given.endpoints = [GivenSettings.Text(text: endpoint, source: "")]
        return NodeMemory(try ConnectionSettings(given), in: self.folder, now: Self.time(minute))
    }

    private static func time(_ minute: Int64) -> Timestamp {
        Timestamp(milliseconds: minute * 60_000)
    }

    @Test func remembersTheNodesOfOneClusterForAnHour() throws {
        defer { try? FileManager.default.removeItem(atPath: self.folder) }
        var topology = TopologyResponse(nodes: [], roundTrips: [], answeredBy: 1)
        try self.memory("a:1", minute: 1).store(topology, now: Self.time(1))
        #expect(try self.memory("b:1", minute: 2).topology == nil)
        topology.answeredBy = 3
        try self.memory("a:1", minute: 50).store(topology, now: Self.time(50))
        #expect(try self.memory("a:1", minute: 60).topology?.answeredBy == 3)
        #expect(try self.memory("a:1", minute: 62).topology == nil)
        #expect(try self.memory("a:1", minute: 0).topology == nil, "the clock was set back")
    }

    @Test func aChangedMapIsStored() throws {
        defer { try? FileManager.default.removeItem(atPath: self.folder) }
        var topology = TopologyResponse(nodes: [], roundTrips: [], answeredBy: 1)
        try self.memory("a:1", minute: 1).store(topology, now: Self.time(1))
        topology.regionMap = [RegionMapping(region: "CL", servedBy: "AR")]
        try self.memory("a:1", minute: 2).store(topology, now: Self.time(2))
        #expect(try self.memory("a:1", minute: 3).topology?.regionMap == topology.regionMap)
    }

    @Test func aSessionIsTakenOnceAndItsCopyGetsAnotherSequence() throws {
        defer { try? FileManager.default.removeItem(atPath: self.folder) }
        try Files.makeFolder(self.folder)
        let memory = try self.memory("a:1", minute: 0).session
        memory.store(Revision(7), now: Self.time(1))
        let first = try #require(memory.take(now: Self.time(2)))
        #expect(first.session == Revision(7) && memory.take(now: Self.time(2)) == nil)
        memory.store(Revision(7), now: Self.time(1))
        #expect(try #require(memory.take(now: Self.time(3))).sequence > first.sequence)
        memory.store(Revision(7), now: Self.time(1))
        #expect(memory.take(now: Self.time(40)) == nil)
    }
}
