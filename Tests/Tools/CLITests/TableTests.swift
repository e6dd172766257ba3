import Testing

@testable import CLI

@Suite struct TableTests {
    @Test func columnsAreAsWideAsTheirWidestCell() {
        let table = Table(
            [.words("KEY"), .numbers("REVISION"), .words("NAME")],
            rows: [["a", "7", "first"], ["longer_key", "12345678901", ""]]
        )
        #expect(
            table.text == """
                KEY            REVISION  NAME
                a                     7  first
                longer_key  12345678901
                """
        )
    }

    @Test(arguments: 45...120) func aTableFitsItsTerminalAndKeepsItsKeys(width: Int) {
        let long = String(repeating: "some words ", count: 9)
        for cells in [["short", long], [long, "short"], [long, long]] {
            let table = Table(
                [.words("KEY"), .words("WHO"), .words("NOTE")],
                rows: [["a_rather_long_key"] + cells]
            )
            let text = table.text(within: width)
            #expect(text.split(separator: "\n").allSatisfy { $0.count <= width })
            #expect(text.contains("a_rather_long_key"))
        }
    }

    @Test func anEmptyTableIsItsHeadings() {
        #expect(Table([.words("KEY"), .words("NAME")]).text == "KEY  NAME")
    }

    @Test func controlCharactersDoNotReachTheTerminal() {
        let table = Table([.words("KEY")], rows: [["a\u{1b}[2Jb\n"]])
        #expect(table.text == "KEY\na\u{fffd}[2Jb\u{fffd}")
        #expect(Table.printable("a\u{202e}\u{e0041}ñ") == "a\u{fffd}\u{fffd}ñ")
    }
}
