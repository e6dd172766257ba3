import RepositoryTestKit
import Testing

@Suite("The manual")
struct ManualTests {
    private static let folder = "Sources/Documentation"

    private static let loaded = Result { try ManualTests.readPages() }

    private let pages: [String: Page]

    init() throws { self.pages = try Self.loaded.get() }

    private static func readPages() throws -> [String: Page] {
        let paths = try ["Sources", "cluster"].flatMap {
            try Repository.files(in: $0, suffix: ".md")
        }
        return Dictionary(
            uniqueKeysWithValues: try (paths + ["README.md"]).map {
                ($0, Page(try Repository.text($0)))
            }
        )
    }

    private func brokenLinks(of page: Page, at path: String) -> [String] {
        page.links.filter { link in
            let target = Page.resolve(link, on: path)
            guard let anchor = target.anchor else { return !Repository.has(target.path) }
            return self.pages[target.path]?.anchors.contains(anchor) != true
        }
    }

    private func targets(of path: String) -> [String] {
        (self.pages[path]?.links ?? []).map { Page.resolve($0, on: path).path }
    }

    @Test("Every link leads to a file, and to a heading if it names one")
    func linksWork() {
        #expect(self.pages.values.flatMap(\.links).count > 400, "the links were not found")
        for (path, page) in self.pages {
            #expect(self.brokenLinks(of: page, at: path) == [], "\(path)")
        }
    }

    @Test("A missing file and a missing heading are found, and code is skipped")
    func brokenLinksAreFound() {
        let page = Page(
            """
            [a](../README.md#license), [b](Gone.md), ![c](gone.png), [d](../README.md#gone)
            `[e](Code.md)`, [f](https://example.com)
            ```
            [g](Code.md)
            ```
            """
        )
        #expect(
            self.brokenLinks(of: page, at: "Sources/Page.md")
                == ["Gone.md", "gone.png", "../README.md#gone"]
        )
    }

    @Test("Every path that a page about the internals names exists")
    func pathsExist() {
        let named = self.pages.filter { $0.key.contains("/Internals/") }.flatMap(\.value.paths)
        #expect(named.count > 10, "the paths were not found")
        #expect(named.filter { !Repository.has($0) } == [])
    }

    @Test("The index lists every page, and some page shows every image")
    func nothingIsHidden() throws {
        let index = Self.folder + "/README.md"
        let all = try Repository.files(in: Self.folder, suffix: ".md")
        #expect(Set(all).subtracting(self.targets(of: index)) == [index])
        let images = try [".png", ".svg"].flatMap {
            try Repository.files(in: Self.folder, suffix: $0)
        }
        #expect(Set(images).subtracting(self.pages.keys.flatMap(self.targets)) == [])
    }

    @Test("Every Spanish page has the name of an English one")
    func twinsShareTheirName() throws {
        for path in try Repository.files(in: Self.folder + "/es", suffix: ".md") {
            #expect(Repository.has(path.replacing("/es/", with: "/")), "\(path)")
        }
    }
}
