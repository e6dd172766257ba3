import Foundation

let arguments = Array(CommandLine.arguments.dropFirst())
switch arguments.first {
case "examples":
    try await runExamples(
        environment: arguments[1],
        token: arguments[2],
        urls: Array(arguments[3...])
    )
case "fuzz":
    for seed in 1...UInt64(3000) { fuzz(seed: seed) }
default:
    let lines = AsyncStream<String> { lines in
        Thread.detachNewThread {
            while let line = readLine() { lines.yield(line) }
            lines.finish()
        }
    }
    let driver = Driver()
    for await line in lines {
        let answer = await driver.answer(
            try JSONDecoder().decode(Command.self, from: Data(line.utf8))
        )
        try FileHandle.standardOutput.write(contentsOf: JSONEncoder().encode(answer) + [10])
    }
}
