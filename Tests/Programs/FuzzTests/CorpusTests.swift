import Testing
import bandera_fuzz

@Suite("The fuzzers' corpus")
struct CorpusTests {
    private let folder =
        "/" + #filePath.split(separator: "/").dropLast().joined(separator: "/") + "/Corpus"

    @Test("Every sample of a message is understood")
    func samples() {
        #expect(Corpus.refusedSamples(in: self.folder) == [])
    }

    @Test("Every input that was kept is taken without a trap, and every target has some")
    func replay() {
        let replayed = Corpus.replay(self.folder)
        for (target, inputs) in replayed { #expect(inputs > 0, "\(target)") }
        #expect(replayed.count == FuzzTarget.all.count)
    }
}
