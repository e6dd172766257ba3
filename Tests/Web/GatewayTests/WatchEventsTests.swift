import BanderaClientProtocol
import Flags
import Gateway
import Testing

@Suite struct WatchEventsTests {
    @Test func everyEventIsWrittenWithItsPlaceAndOnOneLine() throws {
        let place = EnvironmentID(organization: "acme", environment: "production")
        func events(_ event: WatchEvent, _ format: EventFormat = .news) -> String {
            let message = WatchMessage(event: event, epoch: 255)
            return String(decoding: message.events(in: format, of: place), as: UTF8.self)
        }
        let flag = Flag(
            definition: FlagDefinition(key: FlagKey("a"), description: "two\nlines"),
            isArchived: false,
            createdAt: Timestamp(milliseconds: 0),
            createdBy: "ana",
            updatedAt: Timestamp(milliseconds: 0),
            updatedBy: "ana",
            revision: Revision(7),
            createdRevision: Revision(7),
            recordedStart: nil,
            recordedEnd: nil,
            release: nil,
            phase: nil
        )
        let change = Change(
            revision: Revision(7),
            environment: place,
            item: .flag(flag),
            isUrgent: false
        )
        let text = events(.changes(.init(revision: Revision(7), changes: [change, change])))
        #expect(text.hasPrefix("id: 7-ff\nevent: change\ndata: {"))
        #expect(text.split(separator: "\n").count == 6 && text.contains(#"two\nlines"#))
        #expect(
            events(.bookmark(revision: Revision(9)))
                == "id: 9-ff\nevent: bookmark\ndata: {\"revision\":9}\n\n"
        )
        // The first part of a snapshot is no place to go on from.
        let part = WatchEvent.Snapshot(
            revision: Revision(9),
            flags: [],
            segments: [],
            isFirst: true,
            isLast: false
        )
        #expect(events(.snapshot(part)).hasPrefix("event: snapshot\n"))
    }

    @Test func onlyAnSDKIsToldWhatToAcknowledgeAtOnce() {
        func lines(_ event: WatchEvent, _ format: EventFormat, with text: String) -> [Int] {
            let bytes = WatchMessage(event: event, epoch: 1).events(
                in: format,
                of: "acme/production"
            )
            let events = String(decoding: bytes, as: UTF8.self).split(separator: "\n\n")
            return events.indices.filter { events[$0].contains(text) }
        }
        let routine = WatchEvent.changes(from: 5, .segmentRemoved("a"), .segmentRemoved("b"))
        #expect(lines(routine, .sdk, with: "id: ") == [1])
        #expect(lines(routine, .sdk, with: "urgent").isEmpty)
        let rollback = WatchEvent.changes(from: 5, .segmentRemoved("a"), urgent: true)
        #expect(lines(rollback, .sdk, with: #""urgent":true"#) == [0])
        #expect(lines(rollback, .news, with: "urgent").isEmpty)
        guard case .changes(var coalesced) = routine else { return }
        coalesced.coalesced = true
        #expect(lines(.changes(coalesced), .sdk, with: #""urgent":true"#) == [1])
        coalesced.isPartial = true
        #expect(lines(.changes(coalesced), .sdk, with: "id: ").isEmpty)
        #expect(lines(.changes(coalesced), .sdk, with: #""urgent":true"#) == [1])
        #expect(lines(.changes(coalesced), .news, with: "id: ") == [0, 1])
    }

    @Test func aClientOfOFREPIsToldOnlyToFetchAgain() {
        func events(isSnapshot: Bool) -> String {
            let values = WatchEvent.Values(
                revision: Revision(9),
                values: [],
                isSnapshot: isSnapshot
            )
            let place = EnvironmentID(organization: "acme", environment: "production")
            let message = WatchMessage(event: .values(values), epoch: 0)
            return String(decoding: message.events(in: .refetch, of: place), as: UTF8.self)
        }
        #expect(events(isSnapshot: true) == ":\n\n")
        #expect(
            events(isSnapshot: false)
                == "id: 9\nevent: message\ndata: {\"type\":\"refetchEvaluation\"}\n\n"
        )
    }
}
