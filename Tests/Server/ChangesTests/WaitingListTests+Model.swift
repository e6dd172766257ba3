import ClusterTestKit
import PropertyTestKit
import Testing
import VirtualCluster

/// Random edits against a model of the list.
extension WaitingListTests {
    /// Schedules run in the order of their times, without the IDs that somebody has decided otherwise since.
    @Test func randomEditsDoWhatTheirAnswersSay() throws {
        var random = SeededGenerator(seed: PropertyCases.seed("waiting lists"))
        for _ in 0..<PropertyCases.count(6) { try Self().play(&random) }
    }

    private struct Edit {
        let hour: Int
        let adds: Bool
        var ids: Set<String>
        var id = JSON.null
        /// The IDs for which its author expects the opposite edit first.
        var awaited: Set<String> = []

        func apply(to list: inout Set<String>) {
            list = self.adds ? list.union(self.ids) : list.subtracting(self.ids)
        }
    }

    private func play(_ random: inout SeededGenerator) throws {
        var (list, waiting, script): (Set<String>, [Edit], [String]) = (["a", "b"], [], [])
        func run(_ command: String) throws -> JSON {
            script.append(command)
            defer { try? self.admin.cluster.settle() }
            return try self.admin.run(command)
        }
        for hour in Array(1...12).shuffled(using: &random) {
            let ids = Set((0...random.below(2)).map { _ in random.pick(["a", "b", "c", "d"]) })
            var edit = Edit(hour: hour, adds: random.below(2) == 0, ids: ids)
            let words = ["segment", edit.adds ? "add" : "remove", "beta"] + ids.sorted()
            switch random.below(6) {
            case 0 where !waiting.isEmpty:
                _ = try run("schedule cancel \(waiting.remove(at: random.below(waiting.count)).id)")
            case 0...3:
                let warnings = try run(words.joined(separator: " "))["warnings"].array.map(\.string)
                let before = list
                edit.apply(to: &list)
                for index in waiting.indices {
                    let other = waiting[index]
                    // A removal decides also for the IDs that the list lacks.
                    let lost = before.symmetricDifference(list).subtracting(other.awaited)
                        .union(edit.adds ? [] : ids.subtracting(before))
                        .filter { other.adds != edit.adds && other.ids.contains($0) }
                    let isTold = warnings.contains {
                        $0.contains("change set \(other.id),") && $0.contains("the opposite")
                    }
                    #expect(isTold == !lost.isEmpty, "\(script)")
                    waiting[index].ids.subtract(lost)
                }
            default:
                var then = list
                for other in waiting where other.hour < hour { other.apply(to: &then) }
                edit.awaited = ids.filter {
                    edit.adds ? list.contains($0) && !then.contains($0) : !list.contains($0)
                }
                edit.id = try run(words.joined(separator: " ") + " --at \(hour)h")["id"]
                waiting = (waiting + [edit]).sorted { $0.hour < $1.hour }
            }
            waiting.removeAll(where: \.ids.isEmpty)
        }
        for edit in waiting { edit.apply(to: &list) }
        #expect(try self.members(after: 12) == list.sorted(), "\(script)")
    }
}
