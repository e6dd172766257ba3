import BanderaTLS
import Certificates
import Glibc
import Testing

@Suite struct SerialNumberTests {
    @Test func aCertificateSaysWhenItWasIssuedAndNotOnlyFromWhenOnItIsValid() throws {
        let before = Int64(time(nil))
        let leaf = try Fixture.issue(.operator("ana"))
        let shown = try CertificateDescription.parse(pem: leaf.certificatePEM)
        #expect((before...Int64(time(nil))).contains(shown.issuedAt))
        #expect(shown.validity.notBeforeSeconds == Fixture.always.notBeforeSeconds)
    }

    @Test func otherProgramsWriteTheSameNumberInOtherWays() throws {
        let number = try #require(SerialNumber("0A:1b:00:ff"))
        #expect(number.description == "0a1b00ff")
        #expect(SerialNumber("a1b00ff") == number && SerialNumber("000A1B00FF") == number)
        let longest = String(repeating: "9c", count: 24)
        #expect(SerialNumber(longest)?.description == longest)
        #expect(SerialNumber("00")?.description == "00")
        for wrong in ["", ":", "node", "0x12", longest + "1", "١٢"] {
            #expect(SerialNumber(wrong) == nil, "\(wrong)")
        }
    }
}
