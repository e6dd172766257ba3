import Advice
import FlagStore
import Flags
import Testing

/// The type in which clients receive the numbers of a flag changes only on purpose.
struct NumberTypeTests {
    private var log = Log.prepared()

    private static func variations(_ on: Value, _ off: Value) -> [Variation] {
        [Variation(name: "on", value: on), Variation(name: "off", value: off)]
    }

    private static func create(_ on: Value, _ off: Value, type: String = "") -> Command {
        .createFlag(
            Log.production,
            FlagDefinition(key: "n", variations: self.variations(on, off), numberType: type)
        )
    }

    private static func update(_ on: Value, _ off: Value, type: String? = nil) -> Command {
        var patch = FlagPatch()
        patch.variations = self.variations(on, off)
        patch.numberType = type
        return .updateFlag(Log.production, "n", patch)
    }

    private mutating func type(after commands: [Command]) -> ServedType? {
        for command in commands { self.log.apply(command) }
        return self.log.store.flag(Log.production, "n")?.flag.definition.servedType
    }

    @Test mutating func aDeclaredTypeRefusesOtherValues() {
        #expect(self.type(after: Command.formatRaises + [Self.create(1, 2, type: "long")]) == nil)
        #expect(self.type(after: [Self.create(30, 10, type: "integer")]) == .integer)
        #expect(
            self.type(after: [Self.update(30, 7.5), Self.update("a", "b"), Self.update(1e16, 1)])
                == .integer
        )
        #expect(
            self.log.store.flag(Log.production, "n")?.flag.variations == Self.variations(30, 10)
        )
        #expect(
            self.type(after: [Self.update(30, 7.5, type: "float"), Self.update(2, 1)]) == .float
        )
    }

    @Test mutating func aChangeOfAnUndeclaredTypeWarns() {
        #expect(self.type(after: [Self.create(30, 10)]) == .integer)
        let store = self.log.store
        #expect(store.warnings(about: Self.update(31, 10)).isEmpty)
        #expect(
            store.warnings(about: Self.update(30, 7.5)).first?.english.contains(
                "from integers to floats"
            ) == true
        )
        #expect(
            store.warnings(about: Self.update("a", "b")).first?.english.contains(
                "from integers to strings"
            ) == true
        )
    }

    @Test mutating func writtenFloatsAreDeclaredUnlessClientsExpectIntegers() {
        for raise in Command.formatRaises { self.log.apply(raise) }
        #expect(
            self.log.store.declaringFloats(Self.create(2, 1)) == Self.create(2, 1, type: "float")
        )
        #expect(self.type(after: [Self.create(0.5, 1)]) == .float)
        #expect(
            self.log.store.declaringFloats(Self.update(2, 1)) == Self.update(2, 1, type: "float")
        )
        #expect(self.type(after: [Self.update(2, 1)]) == .integer)
        #expect(self.log.store.declaringFloats(Self.update(3, 1)) == nil)
        #expect(self.log.store.lostFloatsWarning(about: Self.update(3, 1)) != nil)
    }

    @Test func earlierReleasesAreNotSentIt() {
        #expect(Self.create(2, 1).format == FormatLevel.first)
        #expect(Self.create(2, 1, type: "float").format == FormatLevel.events)
        #expect(Self.update(2, 1, type: "").format == FormatLevel.events)
        #expect(FlagStore().declaringFloats(Self.create(2, 1)) == nil)
    }
}
