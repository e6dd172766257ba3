import FlagStore
import PropertyTestKit
import Testing

@Suite struct PersistentDictionaryTests {
    private final class Item: Sendable {}

    @Test func aValueLivesAsLongAsADictionaryHasIt() {
        var subject: PersistentDictionary<Int, [Item]> = [1: [Item()], 2: [Item()]]
        weak let first = subject[1]?[0]
        weak let second = subject[2]?[0]
        var copy = subject
        subject[1]?.append(Item())
        subject[2, default: []].removeAll()
        _ = exchange(&subject[1], with: nil)
        #expect(first != nil && second != nil)
        _ = exchange(&copy[1], with: nil)
        copy[2] = nil
        #expect(first == nil && second == nil)
        #expect(subject.count == 1 && copy[1] == nil)
    }

    @Test func itAndAllItsEarlierCopiesBehaveLikeDictionaries() throws {
        var generator = SeededGenerator(seed: PropertyCases.seed("persistent dictionary"))
        var subject: PersistentDictionary<Int, [Int]> = [:]
        var model: [Int: [Int]] = [:]
        var copies = [(subject, model)]
        for step in 0..<PropertyCases.count(20_000) {
            let key = generator.below(200)
            let value = generator.isOne(in: 3) ? nil : [step]
            switch generator.below(5) {
            case 0:
                subject[key] = value
                model[key] = value
            case 1:
                subject[key]?.append(step)
                model[key]?.append(step)
            case 2:
                subject[key, default: []].append(step)
                model[key, default: []].append(step)
            case 3:
                #expect(exchange(&subject[key], with: value) == exchange(&model[key], with: value))
            default: #expect(subject.removeValue(forKey: key) == model.removeValue(forKey: key))
            }
            try #require(subject[key] == model[key] && subject.count == model.count)
            if generator.isOne(in: 100) { copies.append((subject, model)) }
        }
        for (copy, model) in copies {
            #expect(Dictionary(uniqueKeysWithValues: zip(copy.keys, copy.values)) == model)
        }
    }
}
