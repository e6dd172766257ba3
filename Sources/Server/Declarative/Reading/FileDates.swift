internal import Flags
internal import TimeZones

/// The dates of a flag in a file, which people write as on the command line.
enum FileDates {
    private static let members = ["start_date", "end_date", "temporary_until"]

    /// A flag with its dates in RFC 3339, and whether one of them depends on the time zone.
    ///
    /// Without a zone, dates that depend on it are left out.
    static func resolved(
        _ flag: FileNode,
        in zone: TimeZoneRules?,
        failure: (Int?, String) -> FileFailure
    ) throws(FileFailure) -> (FileNode, dependsOnZone: Bool) {
        guard case .object(let all) = flag.content else { return (flag, false) }
        var members: [FileNode.Member] = []
        var dependsOnZone = false
        for member in all {
            guard Self.members.contains(member.name),
                case .scalar(.string(let text)) = member.node.content, !text.isEmpty
            else {
                members.append(member)
                continue
            }
            do throws(FlagsError) {
                let written = try WrittenTime(parsing: text)
                if written.needsZone { dependsOnZone = true }
                if written.needsZone, zone == nil { continue }
                let text = try written.moment(in: zone ?? .utc).rfc3339
                let node = FileNode(.scalar(.string(text)), line: member.node.line)
                members.append(FileNode.Member(name: member.name, line: member.line, node: node))
            } catch {
                throw failure(member.line, "\(member.name): \(error.message)")
            }
        }
        return (FileNode(.object(members), line: flag.line), dependsOnZone)
    }
}
