import BanderaValues
import Testing

@Suite struct NearestNameTests {
    private func nearest(_ name: String) -> String? {
        var nearest = NearestName(to: name)
        for known in ["PREMIUM", "PRO", "BASIC", "café"] { nearest.consider(known) }
        return nearest.found
    }

    @Test(
        arguments: [
            ("PREMUM", "PREMIUM"), ("premium", "PREMIUM"), ("PERMIUM", "PREMIUM"), ("PRO ", "PRO"),
            ("RPO", "PRO"), ("cafe\u{301}", "café"), ("GOLD", nil), ("", nil), ("PREM", nil),
        ]
    )
    func aFewLettersAreAMistake(name: String, expected: String?) {
        #expect(self.nearest(name) == expected)
    }
}
