import Glibc
import LocalCluster
import Testing

@Suite struct TextOutputTests {
    @Test func aFullPipeIsWaitedFor() async throws {
        let folder = try ScratchFolder(under: "/tmp")
        defer { folder.remove() }
        let path = "\(folder.path)/pipe"
        try #require(mkfifo(path, 0o600) == 0)
        let text = String(repeating: "a line that must not be cut off\n", count: 100_000)
        let reader = try ChildProcess.spawn(
            "/bin/sh",
            arguments: ["-c", "test $(wc -c < $0) = $1", path, "\(text.utf8.count)"],
            environment: ["PATH=/usr/bin:/bin"],
            name: "the reader",
            output: "/dev/null",
            error: "/dev/null"
        )
        let writer = open(path, O_WRONLY)
        // Refuses instead of blocking, and takes a small part of the text at once.
        #expect(fcntl(writer, F_SETFL, O_NONBLOCK) == 0)
        #expect(TextOutput.write(text, to: writer))
        close(writer)
        #expect(try await reader.exit(within: .seconds(30)) == .exited(0))
    }

    @Test func aReaderThatIsGoneEndsIt() throws {
        var ends: [CInt] = [0, 0]
        try #require(socketpair(AF_UNIX, CInt(SOCK_STREAM.rawValue), 0, &ends) == 0)
        signal(SIGPIPE, SIG_IGN)
        // Closing is not enough: a process that another test starts can hold a copy.
        shutdown(ends[0], CInt(SHUT_RD))
        close(ends[0])
        defer { close(ends[1]) }
        #expect(!TextOutput.write("text", to: ends[1]))
    }
}
