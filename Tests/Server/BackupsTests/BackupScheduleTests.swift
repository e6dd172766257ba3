import BanderaValues
import Testing

@testable import Backups

@Suite struct BackupScheduleTests {
    @Test func retentionTouchesOnlyThePastBackupsOfThisCluster() throws {
        let own = ["acme-20261224T100000Z-r90.backup", "acme-20261225T090000Z-r100.backup"]
        let others = [
            "acme-20991225T090000Z-r1.backup", "acme-eu-20261201T090000Z-r1.backup",
            "acme-20261301T090000Z-r1.backup", "acme-before-release.backup", "acme-.backup",
            own[0] + ".partial-1", "acme-20261201T090000Z-r1-keep.backup",
        ]
        let now = try Timestamp(parsing: "2026-12-25T10:00:00Z")
        let catalog = BackupCatalog(names: others + own.reversed(), cluster: "acme", now: now)
        #expect(catalog.newest == now.advanced(by: -3_600_000))
        #expect(
            (0...3).map { catalog.expired(keeping: $0, of: 0...100) } == [own, [own[0]], [], []]
        )
    }

    @Test func retentionKeepsTheBackupsOfEarlierClusters() throws {
        func expired(_ revisions: [Int], of own: ClosedRange<UInt64>) throws -> [Int] {
            let names = revisions.enumerated().map { "acme-2026120\($0 + 1)T100000Z-r\($1).backup" }
            let now = try Timestamp(parsing: "2026-12-25T10:00:00Z")
            let gone = BackupCatalog(names: names, cluster: "acme", now: now).expired(
                keeping: 1,
                of: own
            )
            return zip(revisions, names).filter { gone.contains($1) }.map(\.0)
        }
        #expect(try expired([20, 23], of: 0...4) == [])
        #expect(try expired([20, 23, 4, 25, 30], of: 0...31) == [25])
        #expect(try expired([20, 23, 1_001, 1_002], of: 1_000...1_003) == [1_001])
    }

    @Test(arguments: [
        #""keep": 1"#, #""folder": """#, #""folder": "f", "keep": 0"#,
        #""folder": "f", "interval": "0s""#, #""folder": "f", "interval": "32d""#,
        #""s3": {"url": "http://s3.example.com/b", "credentials_file": "c"}"#,
        #""s3": {"url": "https://s3.example.com/b/c", "credentials_file": "c"}"#,
        #""s3": {"url": "https://s3.example.com", "prefix": "../a", "credentials_file": "c"}"#,
        #""folder": "f", "s3": {}"#,
        #""s3": {"url": "https://s3.example.com/b", "sts_url": "http://sts.example.com"}"#,
    ])
    func invalidSettingsAreRejected(members: String) throws {
        let part = try JSONReader.settings(Array("{\(members)}".utf8))
        let reader = try DocumentReader(part, "backup", BackupSettings.names)
        #expect(throws: BackupError.self) { try BackupSettings(reader) { $0 } }
    }

    @Test(arguments: [
        ("s3://b/x//y", "eu-west-1", "https://b.s3.eu-west-1.amazonaws.com/x/y/"),
        ("s3://b.c", "", "https://s3.us-east-1.amazonaws.com/b.c/"),
        ("s3://b/", "cn-north-1", "https://b.s3.cn-north-1.amazonaws.com.cn/"),
    ])
    func urlsNameAWSByDefault(folder: String, region: String, address: String) throws {
        let environment = AWSEnvironment { $0 == "AWS_DEFAULT_REGION" ? region : nil }
        #expect(try S3Settings(folder: folder, environment: environment).address == address)
    }

    /// The example "Get Bucket (List Objects)" of Amazon S3's documentation.
    @Test func theSignatureMatchesThePublishedExample() throws {
        let credentials = S3Signature.Credentials(
            id: "example",
            secret: "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY",
            token: nil
        )
        let headers = S3Signature(credentials: credentials, region: "us-east-1").headers(
            "GET",
            host: "examplebucket.s3.amazonaws.com",
            path: "/",
            query: S3Signature.query(["prefix": "J", "max-keys": "2"]),
            body: [],
            at: try Timestamp(parsing: "2013-05-24T00:00:00Z")
        )
        let expected = "34b48302e7b5fa45bde8084f4b7868a86f0a534bc59db6670ed5711ef69dc6f7"
        #expect(headers.last?.value.hasSuffix(expected) == true)
    }
}
