import BanderaClient
import BanderaTesting
import Testing

private enum Theme: String, FlagRepresentable { case light, dark }
private enum Level: Int, FlagRepresentable, Codable {
    case low = 1
    case high
}

private struct Limits: Codable, Equatable, FlagRepresentable {
    struct Window: Codable, Equatable { var seconds: Double }

    var seats: Int
    var regions: [String]
    var window: Window?
    var names: [String: Bool] = [:]
}

extension TypedFlagKey<Theme> {
    fileprivate static let theme = TypedFlagKey("theme", default: .light)
}
extension TypedFlagKey<Limits> {
    fileprivate static let limits = TypedFlagKey("limits", default: Limits(seats: 1, regions: []))
}

@Suite("Values as Swift types") struct FlagRepresentableTests {
    private let flags = InMemoryFlags()

    @Test func enumsHaveTheirRawValues() {
        #expect(self.flags.value(.theme) == .light)
        self.flags.set(.theme, to: .dark)
        #expect(self.flags.value(.theme) == .dark)
        self.flags.set("theme", to: "pink")
        let details = self.flags.details(.theme)
        #expect(details.value == .light && details.errorCode == .typeMismatch)
        #expect(details.errorMessage == "the value of flag 'theme' is \"pink\", which is no Theme")
        let level = TypedFlagKey("level", default: Level.low)
        self.flags.set("level", to: 2)
        #expect(self.flags.value(level) == .high)
    }

    @Test func structuresAreDecodedFromObjects() {
        let limits = Limits(
            seats: 40,
            regions: ["MX", "CO"],
            window: .init(seconds: 1.5),
            names: ["beta": true]
        )
        self.flags.set(.limits, to: limits)
        #expect(self.flags.value(.limits) == limits)
        let value: Value = ["seats": 3, "regions": [], "names": [:], "unknown": [1, [2]]]
        self.flags.set("limits", to: value)
        #expect(self.flags.value(.limits) == Limits(seats: 3, regions: []))
        for unfit: Value in [["seats": 3.5, "regions": []], ["seats": 3], [1, 2], "text", 4] {
            self.flags.set("limits", to: unfit)
            #expect(self.flags.details(.limits).errorCode == .typeMismatch, "\(unfit)")
        }
        self.flags.set("limits", to: ["seats": 3] as Value)
        let message = self.flags.details(.limits).errorMessage
        #expect(
            message?.hasSuffix(#"is {"seats":3}, which is no Limits: regions is missing"#) == true
        )
    }

    @Test func wholeNumbersAndListsAreThemselves() {
        self.flags.set("seats", to: 40)
        #expect(self.flags.intValue("seats", default: 1) == 40)
        #expect(self.flags.numberValue("seats", default: 1) == 40)
        self.flags.set("seats", to: 40.5)
        #expect(self.flags.intValue("seats", default: 1) == 1)
        self.flags.set("regions", to: ["MX", "CO"])
        #expect(self.flags.value(TypedFlagKey("regions", default: ["AR"])) == ["MX", "CO"])
        self.flags.set("regions", to: ["MX": 2])
        #expect(self.flags.value(TypedFlagKey("regions", default: ["AR": 1])) == ["MX": 2])
    }
}
