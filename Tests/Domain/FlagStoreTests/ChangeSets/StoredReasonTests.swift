import Advice
import FlagStore
import Flags
import Testing

/// Reasons that are stored in English are shown in the reader's language.
@Suite struct StoredReasonTests {
    private let place = EnvironmentID(organization: "acme", environment: "production")

    @Test(arguments: [
        ("it was not approved in time", "no se aprobó a tiempo"),
        (
            "ana changed enabled, status of flag pay at revision 12",
            "ana cambió el flag pay (enabled, status) en la revisión 12"
        ),
        (
            "ana changed segment beta at revision 12",
            "ana cambió el segmento beta en la revisión 12"
        ),
        (
            "the role viewer in acme may not change what users get here",
            "el rol viewer de acme no puede cambiar lo que reciben los usuarios aquí"
        ),
        (
            "nothing was changed, because of change 2 of 3 (flag pay in acme/qa): no segment beta in acme/qa",
            "no se cambió nada, a causa del cambio 2 de 3 (el flag pay en acme/qa): no existe el segmento beta en acme/qa"
        ),
        ("flag pay is in an unusual state", "flag pay is in an unusual state"),
    ])
    func theCauseOfAFailureIsTranslatedEntirelyOrNotAtAll(english: String, spanish: String) {
        let phrase = Phrase.failure(english, in: self.place)
        #expect(phrase.english == english)
        #expect(phrase.text(in: .spanish) == spanish)
    }

    @Test(arguments: [
        "", "second wave", "as before (proposal 3, approved by eva)", "proposal 3 (again)",
    ])
    func aReasonIsReadBackWithItsApprovers(text: String) {
        let list = "member/acme/luis (token ci), operator/ana"
        let stored: Phrase = text.isEmpty ? .approval(7, list) : .reasonWithApproval(text, 7, list)
        let reason = RecordedReason(stored.english)
        #expect(reason.text == text)
        #expect(reason.phrase[.spanish] == stored[.spanish])
        #expect(reason.approvers == ["member/acme/luis", "operator/ana"])
    }

    @Test func aReasonWithoutApproversStaysWhole() {
        #expect(RecordedReason("flag pay (urgent)").text == "flag pay (urgent)")
        #expect(RecordedReason("flag pay (urgent)").approvers.isEmpty)
    }
}
