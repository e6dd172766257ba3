"""Makes a package of the examples on the SDK's page.

    package.py REPOSITORY FOLDER

The page's own Package.swift and program stay as they are, but for the address of the repository. Declarations
become files of the test target, statements become tests.
"""

import re
import sys
from pathlib import Path

PAGE = "Sources/Documentation/Clients/Swift.md"
MORE = """
// What only some of the page's examples need.
package.dependencies += [
    .package(url: "https://github.com/hummingbird-project/hummingbird", from: "2.0.0"),
    .package(url: "https://github.com/swift-server/swift-service-lifecycle", from: "2.0.0"),
    .package(url: "https://github.com/apple/swift-log", from: "1.0.0"),
    .package(url: "https://github.com/apple/swift-nio", from: "2.0.0"),
]
package.targets.append(.target(
    name: "OpenFeature",
    dependencies: [.product(name: "ServiceLifecycle", package: "swift-service-lifecycle")]
))
package.targets[1].dependencies += [
    "OpenFeature", .product(name: "BanderaClient", package: "bandera"),
    .product(name: "BanderaHummingbird", package: "bandera"),
    .product(name: "Hummingbird", package: "hummingbird"),
    .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
    .product(name: "Logging", package: "swift-log"),
    .product(name: "NIOCore", package: "swift-nio"), .product(name: "NIOEmbedded", package: "swift-nio"),
]
"""


def main() -> None:
    """Writes the package."""
    repository, folder = Path(sys.argv[1]).resolve(), Path(sys.argv[2])
    own = repository / "Tests/EndToEnd/SDKPage"
    shop, tests = folder / "Sources/Shop", folder / "Tests/ShopTests"
    for path in (shop, tests, folder / "Sources/OpenFeature"):
        path.mkdir(parents=True, exist_ok=True)
    (folder / "Sources/OpenFeature/OpenFeature.swift").write_text((own / "OpenFeature.swift").read_text())
    (shop / "Page.swift").write_text((own / "Page.swift").read_text())
    for name in ("Surroundings.swift", "RouterTests.swift"):
        (tests / name).write_text((own / name).read_text())
    page = (repository / PAGE).read_text()
    statements = []
    for number, match in enumerate(re.finditer(r"^```swift\n(.*?)^```", page, re.S | re.M)):
        code = match[1]
        line = page[: match.start()].count("\n") + 2
        if code.startswith("// swift-tools-version"):
            address = re.compile(r'\.package\(url: "https://git\.example\.com/bandera\.git", from: "[0-9.]+"\)')
            code, found = address.subn(f'.package(name: "bandera", path: "{repository}", traits: ["Hummingbird"])', code)
            assert found == 1, "the page's Package.swift does not name the repository"
            (folder / "Package.swift").write_text(code + MORE)
        elif "@main" in code:
            (shop / "Shop.swift").write_text(code)
        elif re.match(r"(@testable )?(import|extension|struct|enum|final class)\b", code):
            heads = "" if "import BanderaClient" in code else "import BanderaClient\n"
            heads += "" if "import Shop" in code else "@testable import Shop\n"
            (tests / f"Example{number}.swift").write_text(heads + f'#sourceLocation(file: "Swift.md", line: {line})\n' + code)
        else:
            statements.append(
                f"@Test func example{number}() async throws {{ try await example {{\n"
                f'#sourceLocation(file: "Swift.md", line: {line})\n{code}#sourceLocation()\n}} }}\n'
            )
    heads = "import BanderaClient\nimport Testing\n@testable import Shop\n\n"
    (tests / "Statements.swift").write_text(heads + "\n".join(statements))


main()
