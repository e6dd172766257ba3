import BanderaClientProtocol
import Flags
import Testing
import TimeZones

@testable import CLI

@Suite struct RenderingTests {
    @Test func aFlagAsATable() {
        #expect(
            FlagRendering.document(Self.found).rendered(.table) == """
                FIELD          VALUE
                KEY            crm_advanced_features
                WHO GETS IT    12.5 % of users where plan in PREMIUM, ENTERPRISE and role in ADMIN and region in CO, MX
                NAME           CRM advanced features
                DESCRIPTION    Pipelines and "forecasts"
                STATUS         active
                ENABLED        yes
                ROLLOUT        12.5 %
                PLANS          PREMIUM, ENTERPRISE
                ROLES          ADMIN
                REGIONS        CO, MX
                START          2026-01-01T00:00:00Z
                VARIATIONS     on=true, off=false
                ON VARIATION   on
                OFF VARIATION  off
                CLIENT SIDE    yes
                CREATED        2026-01-01T00:00:00Z operator/ana
                UPDATED        2026-01-01T01:00:00.250Z operator/luis
                REVISION       42

                """
        )
    }

    @Test func aFlagAsJSON() {
        #expect(
            FlagRendering.document(Self.found).json == """
                {"key":"crm_advanced_features","name":"CRM advanced features",\
                "description":"Pipelines and \\"forecasts\\"","enabled":true,"status":"active",\
                "archived":false,"rollout_percentage":12.5,\
                "target_plans":["PREMIUM","ENTERPRISE"],"target_roles":["ADMIN"],\
                "target_companies":[],"target_regions":["CO","MX"],\
                "start_date":"2026-01-01T00:00:00Z","end_date":null,\
                "variations":[{"name":"on","value":true},{"name":"off","value":false}],\
                "on_variation":"on","off_variation":"off","salt":"crm_advanced_features",\
                "bucket_by":"targetingKey","tags":[],"owner":"","schema":null,\
                "prerequisites":[],"overrides":[],"targets":[],"rules":[],"weights":[],\
                "recorded_start":null,"recorded_end":null,"release":null,\
                "created_at":"2026-01-01T00:00:00Z",\
                "created_by":"operator/ana","updated_at":"2026-01-01T01:00:00.250Z",\
                "updated_by":"operator/luis","revision":42,"created_revision":17}
                """
        )
    }

    @Test func aListOfFlags() {
        let document = FlagRendering.document(
            ListFlagsResponse(revision: Revision(50), flags: [makeFlag()])
        )
        #expect(
            document.rendered(.table) == """
                KEY                    STATUS  ENABLED  ROLLOUT  AUDIENCE                                              UPDATED                   REVISION
                crm_advanced_features  active  yes       12.5 %  plans PREMIUM,ENTERPRISE; roles ADMIN; regions CO,MX  2026-01-01T01:00:00.250Z        42

                """
        )
        #expect(document.json.hasPrefix(#"{"revision":50,"flags":[{"key":"crm_advanced_features""#))
    }

    @Test func historySaysOnlyWhatChanged() {
        let before = makeFlag()
        var after = before
        after.rollout = .all
        after.status = .paused
        let row = HistoryRow(
            environment: EnvironmentID(organization: "acme", environment: "production"),
            revision: Revision(43),
            time: Timestamp(milliseconds: 1_767_225_600_000),
            actor: "operator/ana",
            action: .update,
            reason: "incident 7",
            before: before,
            after: after
        )
        let document = FlagRendering.document(
            HistoryResponse(rows: [row], revision: Revision(43), hasMore: true),
            in: .utc
        )
        #expect(
            document.rendered(.table) == """
                REVISION  TIME                  ACTOR         ACTION  CHANGE                                            REASON
                      43  2026-01-01T00:00:00Z  operator/ana  update  status active -> paused; rollout 12.5 % -> 100 %  incident 7
                more rows exist: use --before 43 to see older ones, or set a higher --limit

                """
        )
        #expect(document.json.contains(#""action":"update","reason":"incident 7","before":{"#))
    }

    @Test("How an emergency reached the watchers is told by region, then by node")
    func deliveries() {
        func delivery(_ region: String, _ node: UInt64, _ milliseconds: UInt32) -> Alert.Delivery {
            Alert.Delivery(
                region: region,
                node: node,
                watchers: 10,
                acknowledged: 9,
                milliseconds: milliseconds
            )
        }
        let summary = DeliverySummary(
            revision: Revision(7),
            deliveries: [delivery("CO", 2, 40), delivery("MX", 1, 90), delivery("MX", 3, 20)],
            members: [Self.member(1, "MX"), Self.member(2, "CO"), Self.member(3, "MX")]
        )
        let document = AlertRendering.document(Self.rollback(summary))
        let rows = document.text.split(separator: "\n").dropFirst(2).map {
            $0.split(separator: " ").joined(separator: " ")
        }
        #expect(
            rows == [
                "CO all 10 9 40 ms", "MX all 20 18 90 ms", "CO 2 10 9 40 ms", "MX 1 10 9 90 ms",
                "MX 3 10 9 20 ms",
            ]
        )
        #expect(
            document.json.contains(
                #"{"region":"MX","watchers":20,"acknowledged":18,"milliseconds":90}"#
            )
        )
        #expect(document.json.hasSuffix(#""missing":[],"complete":true}"#))
        #expect(summary.failure == nil)
    }

    @Test("A rollback that a node did not confirm names the node and ends with status 5")
    func missingDeliveries() {
        let delivery = Alert.Delivery(
            region: "CO",
            node: 2,
            watchers: 1,
            acknowledged: 1,
            milliseconds: 4
        )
        let summary = DeliverySummary(
            revision: Revision(7),
            deliveries: [delivery],
            members: [Self.member(2, "CO"), Self.member(3, "AR")]
        )
        let document = AlertRendering.document(Self.rollback(summary))
        let row = document.text.split(separator: "\n").last?.split(separator: " ")
        #expect(row == ["AR", "3", "not", "confirmed"])
        #expect(
            document.json.hasSuffix(#""missing":[{"region":"AR","node":3}],"complete":false}"#)
        )
        #expect(summary.failure?.status == .unavailable)
        #expect(
            summary.failure?.what
                == "the flag was rolled back, but node 3 did not confirm the change in time"
        )
        let unknown = DeliverySummary(revision: Revision(7), deliveries: [], members: nil)
        #expect(unknown.failure?.status == .unavailable)
        #expect(summary.warning == nil)
    }

    @Test(arguments: [(UInt32(4), true), (Alert.Delivery.waitMilliseconds, false)])
    func aSilentClientFailsTheWaitAndOneThatLeftDoesNot(milliseconds: UInt32, hasLeft: Bool) {
        let delivery = Alert.Delivery(
            region: "CO",
            node: 2,
            watchers: 5,
            acknowledged: 4,
            milliseconds: milliseconds
        )
        let summary = DeliverySummary(
            revision: Revision(7),
            deliveries: [delivery],
            members: [Self.member(2, "CO")]
        )
        #expect(summary.isFinal && summary.isComplete == hasLeft)
        #expect((summary.failure == nil) == hasLeft)
        let text = hasLeft ? summary.warning : summary.failure?.what
        #expect(text?.contains("1 of the clients of node 2") == true)
    }

    private static let acme = EnvironmentID(organization: "acme", environment: "production")
    private static let found = GetFlagResponse(flag: makeFlag(), revision: Revision(50))

    private static func rollback(_ summary: DeliverySummary) -> RollbackAnswer {
        let change = WriteAnswer(
            .emergencyRollback(Self.acme, FlagKey("x")),
            isDryRun: false,
            WriteResponse(revision: summary.revision)
        )
        return RollbackAnswer(change: change, summary: summary)
    }

    private static func member(_ id: UInt64, _ region: String) -> TopologyNode {
        TopologyNode(
            id: id,
            name: "n\(id)",
            region: region,
            zone: "",
            health: .healthy,
            clientAddress: "h:700\(id)"
        )
    }

    @Test func theClustersStatus() {
        let node = NodeStatus(
            id: 1,
            name: "mx-1",
            region: "MX",
            zone: "a",
            role: .leader,
            term: 3,
            commit: 120,
            applied: 119,
            health: .healthy,
            clientAddress: "127.0.0.1:7001",
            peerAddress: "127.0.0.1:7101",
            lastHeardMilliseconds: 0
        )
        let status = StatusResponse(
            nodes: [node],
            leader: 1,
            cluster: "dev",
            answeredBy: 1,
            logAppends: 4,
            logEntries: 120
        )
        let document = ClusterRendering.document(status)
        #expect(
            document.json == """
                {"cluster":"dev","leader":1,"answered_by":1,"log_appends":4,\
                "log_entries":120,"time":null,"replicated_time":null,"nodes":[{"id":1,"name":"mx-1",\
                "region":"MX","zone":"a","role":"leader","term":3,"commit":120,"applied":119,\
                "health":"healthy","condition":null,"client_address":"127.0.0.1:7001",\
                "peer_address":"127.0.0.1:7101","last_heard_ms":0,"heard":true,"clock_ahead_ms":0,\
                "snapshot_bytes":0,"snapshot_received_bytes":0,"timing":null,"version":null,\
                "format_level_max":null}],"links":[],"backups":null,"drill":null,"findings":[],\
                "format_level":1,"finalizes_at":null}
                """
        )
        #expect(
            document.rendered(.table) == """
                NODE  NAME  REGION  ZONE  ROLE    TERM  COMMIT  APPLIED  HEALTH   CLIENTS         LAST HEARD  VERSION
                   1  mx-1  MX      a     leader     3     120      119  healthy  127.0.0.1:7001        0 ms  -

                """
        )
        var full = status
        full.nodes[0].health = .lagging
        full.nodes[0].condition = .diskFull
        let trouble = ClusterRendering.document(full)
        #expect(trouble.text.contains("  disk full  "))
        #expect(trouble.json.contains(#""health":"lagging","condition":"disk full""#))
    }

    @Test("the status points out clocks that are wrong, and nothing while they are right")
    func wrongClocks() {
        let now: Int64 = 1_700_000_000_000
        let clocks: [(UInt64, Int64)] = [(1, -90_000), (2, 17_280_000_000), (3, 2_000)]
        let nodes = clocks.map { id, ahead in
            NodeStatus(
                id: id,
                name: "",
                region: "",
                zone: "",
                role: .follower,
                term: 0,
                commit: 0,
                applied: 0,
                health: .healthy,
                clientAddress: "",
                peerAddress: "",
                lastHeardMilliseconds: 0,
                clockAheadMilliseconds: ahead
            )
        }
        var status = StatusResponse(
            nodes: nodes,
            leader: 1,
            cluster: "dev",
            answeredBy: 1,
            replicatedTime: now + 300_000,
            time: now
        )
        let document = ClusterRendering.document(status)
        let lines = document.text.split(separator: "\n").dropFirst(4)
        #expect(lines.count == 3)
        #expect(lines.first?.contains("node 1 is 90 s behind") == true)
        #expect(lines.dropFirst().first?.contains("node 2 is 17280000 s ahead") == true)
        #expect(lines.last?.contains("300 s ahead") == true)
        #expect(document.json.contains(#""time":"2023-11-14T22:13:20Z""#))
        #expect(document.json.contains(#""clock_ahead_ms":-90000"#))
        // Two clocks cannot tell which of them is right, and neither is blamed.
        status.nodes = [nodes[0], nodes[2]]
        let two = ClusterRendering.document(status).text.split(separator: "\n").dropFirst(3)
        #expect(two.count == 1)
        #expect(two.first?.contains("The clocks of nodes 1, 3 differ by 90 s") == true)
        status.nodes = [nodes[2]]
        status.replicatedTime = now - 86_400_000
        #expect(ClusterRendering.document(status).text.split(separator: "\n").count == 2)
    }

    @Test func aNodeThatWasNeverHeard() {
        let node = NodeStatus(
            id: 2,
            name: "mx-2",
            region: "MX",
            zone: "",
            role: .unknown,
            term: 0,
            commit: 0,
            applied: 0,
            health: .unreachable,
            clientAddress: "127.0.0.1:7002",
            peerAddress: "127.0.0.1:7102",
            lastHeardMilliseconds: .max
        )
        let status = StatusResponse(
            nodes: [node],
            leader: nil,
            cluster: "dev",
            answeredBy: 1,
            logAppends: 0,
            logEntries: 0
        )
        let document = ClusterRendering.document(status)
        #expect(document.rendered(.table).hasSuffix(" never  -\n"))
        // Programs that read the number must still find one, and a large one.
        #expect(document.json.contains(#""last_heard_ms":18446744073709551615,"heard":false"#))
    }

    @Test func anEvaluationNamesWhoAnswered() {
        let response = EvaluateResponse(
            evaluation: Evaluation(value: .bool(true), variation: "on", reason: .split),
            revision: Revision(42),
            node: 2,
            region: "CO",
            routed: true
        )
        let request = EvaluateRequest(environment: Self.acme, key: FlagKey("x"))
        let document = EvaluationRendering.document(request.document(of: response))
        #expect(
            document.json == """
                {"environment":"acme/production","key":"x","value":true,"variant":"on",\
                "reason":"SPLIT","error_code":null,"revision":42,"node":2,"region":"CO",\
                "routed":true,"stale":false}
                """
        )
        #expect(
            document.rendered(.table) == """
                FIELD      VALUE
                KEY        x
                VALUE      true
                VARIATION  on
                REASON     SPLIT
                REVISION   42
                SERVED BY  node 2, region CO, routed

                """
        )
        var old = response
        old.isStale = true
        let stale = EvaluationRendering.document(request.document(of: old))
        #expect(stale.text.hasPrefix(document.text + "\nwarning: node 2 is disconnected"))
        #expect(stale.json.hasSuffix(#""stale":true}"#))
    }

    @Test func aChangeThatWasMade() {
        let command = Command.createFlag(Self.acme, FlagDefinition(key: FlagKey("x")))
        let response = WriteResponse(revision: Revision(9))
        let document = WriteRendering.document(WriteAnswer(command, isDryRun: false, response))
        #expect(document.rendered(.table) == "created flag x in acme/production, revision 9\n")
        #expect(
            document.json == """
                {"action":"create","kind":"flag","environment":"acme/production","key":"x",\
                "revision":9}
                """
        )
    }

    @Test func companiesAndPlans() {
        let company = Company(
            organization: "acme",
            id: "globex",
            name: "Globex",
            plan: "PREMIUM",
            region: "CO"
        )
        #expect(
            TenancyRendering.document([company]).rendered(.table) == """
                ORGANIZATION  COMPANY  NAME    PLAN     REGION  ATTRIBUTES
                acme          globex   Globex  PREMIUM  CO

                """
        )
        let plan = Plan(organization: "acme", id: "FREE", name: "Free")
        #expect(
            TenancyRendering.document([plan]).json
                == #"{"plans":[{"id":"FREE","name":"Free","organization":"acme"}]}"#
        )
    }

    @Test func watchedChangesAreOneLineEach() {
        let acme = EnvironmentID(organization: "acme", environment: "production")
        let change = Change(revision: Revision(42), environment: acme, flag: makeFlag())
        let json = WatchRendering(format: .json, environment: acme)
        let start = #"{"event":"change","revision":42,"environment":"acme/production","#
        #expect(json.line(change).hasPrefix(start + #""key":"crm_advanced_features","flag":{"#))
        #expect(json.heading == nil)
        #expect(
            json.lines([], at: Revision(3)) == [
                #"{"event":"snapshot","revision":3,"environment":"acme/production","flags":[]}"#
            ]
        )
        let table = WatchRendering(format: .table, environment: acme)
        let columns = table.line(change).split(separator: " ").prefix(6)
        #expect(
            columns == ["42", "change", "crm_advanced_features", "active", "yes", "12.5"]
        )
    }
}
