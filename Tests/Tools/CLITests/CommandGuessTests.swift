import Testing

@testable import CLI

@Suite struct CommandGuessTests {
    private func next(_ line: String) -> String? {
        CommandGuess(line.split(separator: " ").map(String.init))?.failure.next
    }

    @Test(arguments: [
        "flags list": "flag list", "flag show k": "flag get", "flags show k": "flag get",
        "flag toggle k": "flag on,flag off", "flag destroy k": "flag archive,flag delete",
        "relase start k": "release start", "release get k": "release show",
        "enable x": "flag enable", "toggle x": "flag on,flag off",
        "list flags": "flag list", "create segment beta": "segment put",
        "get flag k": "flag get", "env ls": "environment list", "FLAG LIST": "flag list",
        "certs isue": "certificates issue", "token delete ci": "token revoke",
        "flag override add k": "flag override set", "flag overide list k": "flag override list",
        "override set k on": "flag override set", "flag export": "export",
        "notification channel delete x": "notification channel remove",
        "cluster nodes -o json": "cluster status", "help flag show": "flag get",
        "flag history-x": "flag history", "users list": "member list",
    ])
    func suggestsTheCommand(line: String, meant: String) {
        let commands = meant.split(separator: ",").map { "'bandera \($0)'" }
        #expect(self.next(line) == "did you mean \(commands.joined(separator: " or "))?")
    }

    @Test(arguments: [
        "config": "bandera login", "flag schedule k": "add --at",
        "-o json flag list": "put options after",
        "flag -e a/b list": "put options after", "flag zzz": "'bandera flag --help'",
        String(repeating: "é", count: 10_000): "'bandera --help'",
    ])
    func advisesWhereNoCommandIsNear(line: String, advice: String) {
        #expect(self.next(line)?.contains(advice) == true)
    }

    @Test(arguments: ["", "flag", "flag --help", "flag delete k", "alert ack", "help flag get"])
    func aCommandIsNoMistake(line: String) { #expect(self.next(line) == nil) }

    @Test func everyCommandIsFoundWithoutItsLastLetter() {
        for command in Bandera.leaves("") {
            #expect(
                self.next(String(command.dropLast()))?.contains("'bandera \(command)'") != false,
                "\(command)"
            )
        }
    }
}
