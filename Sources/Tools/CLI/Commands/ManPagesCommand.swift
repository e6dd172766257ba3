internal import ArgumentParser
internal import FoundationEssentials

/// The command `bandera man-pages`.
struct ManPagesCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "man-pages",
        abstract: "Write a man page for every command.",
        discussion: """
            The command creates the folder if necessary, and replaces existing pages:

              bandera man-pages ~/.local/share/man/man1
              man bandera-cluster-add
            """
    )

    @Argument(help: "The folder for the pages.", completion: .directory)
    var folder: String

    func run() throws {
        guard !self.folder.isEmpty else {
            throw CommandFailure.usage("the name of the folder is empty")
        }
        let program = try CommandDescription.program()
        let pages = ManPage(command: program, path: [program.commandName]).tree
        try Files.makeFolder(self.folder)
        for page in pages {
            let path = "\(self.folder)/\(page.name).1"
            do {
                try Data(page.text.utf8).write(to: URL(filePath: path))
            } catch {
                throw CommandFailure(
                    .failed,
                    Texts.cannot("write", path),
                    next: "check your permissions and the free disk space"
                )
            }
        }
        StandardStreams.error("wrote \(pages.count) man pages to \(self.folder)\n")
    }
}
