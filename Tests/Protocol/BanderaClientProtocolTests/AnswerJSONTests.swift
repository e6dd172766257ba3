import BanderaClientProtocol
import BanderaReleases
import Flags
import Testing

/// The JSON of answers, as scripts read it.
@Suite struct AnswerJSONTests {
    private static let acme = EnvironmentID(organization: "acme", environment: "production")
    private static let key = FlagKey("x")
    private static let flag = Flag(
        creating: FlagDefinition(key: Self.key),
        time: Timestamp(milliseconds: 0),
        actor: "ana",
        revision: Revision(1)
    )

    @Test("A flag is its own document")
    func oneFlag() {
        let answer = GetFlagResponse(flag: Self.flag, revision: Revision(9))
        #expect(answer.json.hasPrefix(#"{"key":"x","name":"","description":"","enabled":false"#))
        #expect(answer.json.hasSuffix(#""revision":1,"created_revision":1}"#))
    }

    @Test("A list names its revision, and says when there is more")
    func lists() {
        var flags = ListFlagsResponse(revision: Revision(9), flags: [Self.flag])
        let one = GetFlagResponse(flag: Self.flag, revision: Revision(9)).json
        #expect(flags.json == #"{"revision":9,"flags":[\#(one)]}"#)
        flags = ListFlagsResponse(revision: Revision(9), flags: [], hasMore: true)
        #expect(flags.json == #"{"revision":9,"flags":[],"has_more":true}"#)
        let segments = SegmentsResponse(revision: Revision(9), segments: [])
        #expect(segments.json == #"{"revision":9,"segments":[]}"#)
        let stale = StaleFlag(key: Self.key, owner: "ana", variation: "on")
        #expect(
            StaleFlagsResponse(revision: Revision(9), flags: [stale]).json
                == #"{"revision":9,"flags":[{"key":"x","owner":"ana","variation":"on"}]}"#
        )
        #expect(
            ReleasesResponse(revision: Revision(9), releases: []).json == #"{"releases":[]}"#
        )
        #expect(AlertsResponse(revision: Revision(9), alerts: []).json == #"{"alerts":[]}"#)
    }

    @Test("A row of a flag's history has the flag before and after")
    func history() {
        let row = HistoryRow(
            environment: Self.acme,
            revision: Revision(1),
            time: Timestamp(milliseconds: 0),
            actor: "ana",
            action: .create,
            reason: "",
            before: nil,
            after: Self.flag
        )
        let json = HistoryResponse(rows: [row], revision: Revision(9)).json
        let start = #"{"history":[{"revision":1,"environment":"acme/production","key":"x","#
        let middle = #""time":"1970-01-01T00:00:00Z","actor":"ana","action":"create","#
        #expect(json.hasPrefix(start + middle + #""reason":"","before":null,"after":{"key":"x","#))
        #expect(json.hasSuffix(#"}],"has_more":false}"#))
    }

    @Test("An evaluation names the flag that the request is about")
    func evaluation() {
        let request = EvaluateRequest(environment: Self.acme, key: Self.key)
        let evaluation = Evaluation(value: .bool(true), variation: "on", reason: .split)
        var answer = EvaluateResponse(
            evaluation: evaluation,
            revision: Revision(9),
            node: 2,
            region: "CO",
            routed: false
        )
        let members = #"""
            "environment":"acme/production","key":"x","value":true,"variant":"on",\#
            "reason":"SPLIT","error_code":null,"revision":9,"node":2,"region":"CO",\#
            "routed":false,"stale":false
            """#
        #expect(request.document(of: answer).json == "{\(members)}")
        answer.explanation = Explanation(steps: [], evaluation: evaluation)
        let explanation = #"{"evaluation":{"reason":"SPLIT","value":true,"variation":"on"}"#
        #expect(
            request.document(of: answer).json
                .hasPrefix(#"{\#(members),"explanation":\#(explanation)"#)
        )
    }

    @Test("A write names what it changed; a dry run says what it would change")
    func writes() {
        var request = WriteRequest(command: .archiveFlag(Self.acme, Self.key))
        var answer = WriteResponse(revision: Revision(9))
        #expect(
            request.document(of: answer).json == #"""
                {"action":"archive","kind":"flag","environment":"acme/production","key":"x",\#
                "revision":9}
                """#
        )
        request.command = .removePlan("acme", "FREE")
        #expect(
            request.document(of: answer).json
                == #"{"action":"remove","kind":"plan","id":"FREE","revision":9}"#
        )
        request.isDryRun = true
        let plan = Plan(organization: "acme", id: "FREE", name: "Free").document
        answer.previews = [
            WritePreview(kind: "plan", subject: "FREE", before: plan, after: .null)
        ]
        #expect(
            request.document(of: answer).json == #"""
                {"dry_run":true,"revision":9,"changes":[{"kind":"plan","subject":"FREE",\#
                "differences":[{"before":{"id":"FREE","name":"Free","organization":"acme"},\#
                "path":""}]}]}
                """#
        )
    }

    @Test("A watch begins with all flags, and then says what changed")
    func watch() {
        let snapshot = FlagsSnapshot(environment: Self.acme, revision: Revision(9), flags: [])
        #expect(
            snapshot.json == #"""
                {"event":"snapshot","revision":9,"environment":"acme/production","flags":[]}
                """#
        )
        func change(_ item: Change.Item) -> String {
            Change(revision: Revision(9), environment: Self.acme, item: item).json
        }
        let place = #""revision":9,"environment":"acme/production""#
        #expect(
            change(.flag(Self.flag)).hasPrefix(#"{"event":"change",\#(place),"key":"x","flag":{"#)
        )
        var archived = Self.flag
        archived.isArchived = true
        #expect(change(.flag(archived)).hasPrefix(#"{"event":"archive","#))
        #expect(
            change(.segmentRemoved("s"))
                == #"{"event":"segment_removed",\#(place),"key":"s","segment":null}"#
        )
    }

    @Test("A row of the audit log has everything that its hash contains")
    func audit() {
        let row = AuditRow(
            id: 8,
            revision: Revision(1),
            organization: "acme",
            environment: "",
            kind: "plan",
            subject: "FREE",
            time: Timestamp(milliseconds: 5),
            actor: "ana",
            action: "create",
            reason: "",
            before: "",
            after: "{}",
            previousHash: "",
            hash: "ab"
        )
        #expect(
            AuditResponse(revision: Revision(9), rows: [row]).json == #"""
                {"revision":9,"rows":[{"id":8,"revision":1,"organization":"acme",\#
                "environment":"","kind":"plan","subject":"FREE","time_ms":5,"actor":"ana",\#
                "action":"create","reason":"","before":"","after":"{}","previous_hash":"",\#
                "hash":"ab"}]}
                """#
        )
    }

    @Test("A verified history names its organization")
    func verifiedHistory() {
        let answer = VerifyHistoryResponse(
            revision: Revision(9),
            rows: 3,
            firstBad: 0,
            head: "ab",
            node: 2
        )
        #expect(
            VerifyHistoryRequest(organization: "acme").document(of: answer).json == #"""
                {"histories":[{"organization":"acme","rows":3,"intact":true,"first_bad":null,\#
                "head":"ab","node":2,"error":null}]}
                """#
        )
    }

    @Test("A change of the cluster names the nodes that it is about")
    func clusterChange() {
        let answer = AdministerResponse(revision: Revision(9), leader: nil)
        func json(_ command: ClusterAction) -> String {
            AdministerRequest(command: command).document(of: answer).json
        }
        #expect(
            json(.replace(1, with: 4))
                == #"{"action":"replace","id":4,"replaces":1,"revision":9,"leader":null}"#
        )
        #expect(json(.transfer(to: 2)) == #"{"action":"transfer","revision":9,"leader":null}"#)
        let digest = StateHashResponse(revision: Revision(9), hash: 255, node: 1)
        #expect(digest.json == #"{"revision":9,"digest":"00000000000000ff","node":1}"#)
    }

    @Test("Tenants are listed without the hashes of their tokens")
    func tenancy() {
        let token = AccessToken(id: "web", organization: "acme", role: .viewer, sha256: "secret")
        let answer = TenancyResponse(
            revision: Revision(9),
            organizations: [],
            environments: [Environment(id: Self.acme, name: "Production")],
            plans: [],
            companies: [],
            tokens: [token]
        )
        #expect(answer.json.contains(#""environments":[{"id":"acme/production","#))
        #expect(answer.json.contains(#""id":"web","organization":"acme","role":"viewer"}]"#))
        #expect(!answer.json.contains("secret"))
        let caller = WhoAmIResponse(actor: "ana", authority: Authority(role: .viewer))
        #expect(
            caller.json == #"{"actor":"ana","role":"viewer","organization":"","environment":""}"#
        )
    }

    @Test("Usage is told by period and value")
    func usage() {
        var counts = UsageCounts()
        counts.evaluations = 3
        let row = UsageRow(
            environment: Self.acme,
            flag: Self.key,
            variation: "on",
            dimension: .plan,
            value: "FREE",
            start: Timestamp(milliseconds: 0),
            counts: counts
        )
        let answer = UsageQueryResponse(revision: Revision(9), rows: [row], isCut: false)
        #expect(
            answer.json == #"""
                {"revision":9,"cut":false,"rows":[{"start":"1970-01-01T00:00:00Z","flag":"x",\#
                "variation":"on","dimension":"plan","value":"FREE","counts":{"evaluations":3}}]}
                """#
        )
        #expect(
            MetricsResponse(revision: Revision(9), metrics: []).json.hasSuffix(#""metrics":[]}"#)
        )
        #expect(UsageReceipt(dropped: 2).json == #"{"dropped":2}"#)
    }
}
