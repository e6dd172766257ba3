import Flags
import Testing

@Suite struct PrincipalTests {
    @Test func anActorIsFoundByWhatPeopleType() {
        let luis = Principal("member/acme/luis#laptop")
        for typed in [
            "luis", "acme/luis", "member/acme/luis", "laptop", "luis#laptop",
            "member/acme/luis#laptop",
        ] {
            #expect(luis.matches(typed), "\(typed)")
        }
        for typed in ["", "uis", "acme", "member", "lap", "luis#", "#laptop", "LUIS"] {
            #expect(!luis.matches(typed), "\(typed)")
        }
        #expect(Principal("operator/ana").matches("ana"))
        #expect(Principal("member/acme/luis@example.com#ci").matches("luis"))
        #expect(Principal("anonymous").matches("anonymous"))
        #expect(Principal("token/acme/ci").matches("ci"))
    }

    @Test func thePlaceOfACountIsReadAgain() {
        let places = [
            CallPlace(
                start: Timestamp(milliseconds: -5),
                isDenied: true,
                method: "m",
                actor: "a b"
            ),
            CallPlace(start: Timestamp(milliseconds: 0), isDenied: false, method: "n", actor: "a"),
            CallPlace(start: Timestamp(milliseconds: 0), isDenied: true, method: "m", actor: ""),
            CallPlace(start: Timestamp(milliseconds: 0), isDenied: true, method: "m", actor: "a"),
        ]
        #expect(places.map { CallPlace($0.text) } == places)
        #expect(places.reversed().sorted() == places)
        for text in ["", "1", "1 0 m", "x 0 m a", "1 2 m a"] { #expect(CallPlace(text) == nil) }
    }
}
