import ClusterTestKit
import Flags
import FoundationEssentials
import VirtualCluster

/// A file that has only flags.
func file(_ flags: JSON...) -> JSON { ["flags": JSON(flags)] }

/// A flag that is on for everybody, unless `fields` change that.
func live(_ key: JSON, _ fields: JSON = [:]) -> JSON {
    let flag: JSON = ["key": key, "enabled": true, "status": "active", "rollout_percentage": 100]
    return flag.merging(fields)
}

extension VirtualCluster {
    /// A time in UTC, such as `2040-01-01T09:00`.
    var inTwoDays: String {
        let now = Date(timeIntervalSince1970: Double(self.now.milliseconds) / 1_000)
        return String(now.addingTimeInterval(2 * 86_400).ISO8601Format().prefix(16))
    }
}
