import Foundation
import TimeZones

/// The zones of this machine, read by the tested code and by the system's own.
enum SystemZones {
    /// Zones whose clocks change in different ways: never, in summer at either end of the earth, by
    /// half an hour, by another law every few years, and before midnight.
    static let names = [
        "America/Mexico_City", "America/Bogota", "America/Argentina/Buenos_Aires",
        "America/Santiago", "America/New_York", "America/St_Johns", "America/Caracas",
        "Europe/Madrid", "Europe/Dublin", "Africa/Casablanca", "Asia/Kathmandu", "Asia/Gaza",
        "Australia/Lord_Howe", "Pacific/Apia", "Pacific/Chatham", "America/Nuuk", "UTC",
    ]

    static func rules(_ name: String) throws -> TimeZoneRules? {
        TimeZoneRules(name: name, tzif: try Self.bytes(name))
    }

    static func bytes(_ name: String) throws -> [UInt8] {
        Array(try Data(contentsOf: URL(fileURLWithPath: "/usr/share/zoneinfo/\(name)")))
    }

    /// What `date` says of each time: seconds ahead of UTC.
    static func offsets(_ name: String, at times: [Int64]) throws -> [Int64] {
        let process = Process()
        process.executableURL = URL(fileURLWithPath: "/bin/date")
        process.arguments = ["--file=-", "+%::z"]
        process.environment = ["TZ": name, "LC_ALL": "C"]
        let (input, output) = (Pipe(), Pipe())
        process.standardInput = input
        process.standardOutput = output
        try process.run()
        input.fileHandleForWriting.write(Data(times.map { "@\($0)\n" }.joined().utf8))
        try input.fileHandleForWriting.close()
        let text = String(
            decoding: output.fileHandleForReading.readDataToEndOfFile(),
            as: UTF8.self
        )
        process.waitUntilExit()
        return text.split(separator: "\n").map { line in
            let parts = line.dropFirst().split(separator: ":").compactMap { Int64($0) }
            let seconds = parts.reduce(0) { $0 * 60 + $1 }
            return line.hasPrefix("-") ? -seconds : seconds
        }
    }
}
