import BanderaValues
import Testing

struct PhraseTests {
    private let inStep = Phrase(en: "step {0}: {1}", es: "{1}, en el paso {0}")
    private let tooLong = Phrase(en: "too long", es: "demasiado largo")

    @Test func argumentsArePlacedAndTranslated() {
        let phrase = self.inStep(2, self.inStep(0.5, self.tooLong))
        #expect(phrase.english == "step 2: step 0.5: too long")
        #expect(phrase[.spanish] == "demasiado largo, en el paso 0.5, en el paso 2")
    }

    @Test(arguments: ["too long", "{0} {1} ñ", "{", ""])
    func aTextIsCopied(_ text: String) {
        #expect(self.inStep(1, text)[.spanish] == "\(text), en el paso 1")
    }

    @Test func anUntranslatedPartLeavesTheWholeInEnglish() {
        let phrase = self.inStep(2, Phrase.untranslated("something new"))
        #expect(phrase[.spanish] == nil)
        #expect(phrase.text(in: .spanish) == "step 2: something new")
        #expect(FlagsError(.invalidText, "something new").phrase[.spanish] == nil)
    }

    @Test func theIdentifierIsThatOfTheEntry() {
        #expect(self.inStep(1, "a").id == self.inStep.id)
        #expect(self.inStep.id != self.tooLong.id)
        #expect(Phrase.untranslated("too long").id == nil)
    }

    @Test func anErrorKeepsItsPhraseWithinADocument() {
        let error = FlagsError(.invalidText, self.tooLong).within("name")
        #expect(error.phrase.id == self.tooLong.id && error.message == "too long")
    }

    @Test func errorsFitInRegisters() {
        #expect(MemoryLayout<Phrase>.size == MemoryLayout<Int>.size)
        #expect(MemoryLayout<FlagsError>.size <= 3 * MemoryLayout<Int>.size)
    }

    @Test func theSpanishArticleJoinsAPrepositionUnlessAUserWroteIt() {
        let depends = Phrase(en: "it depends on {0}", es: "depende de {0}")
        let flag = Phrase(en: "flag {0}", es: "el flag {0}")
        #expect(depends(flag("x")).text(in: .spanish) == "depende del flag x")
        #expect(depends("el dorado").text(in: .spanish) == "depende de el dorado")
    }
}
