import Flags
import Testing

@testable import CLI

/// The names and literals of `flag types`, whose files the suite `SDKs` compiles.
@Suite struct ConstantsFileTests {
    @Test(arguments: [
        ("new_search", "NEW_SEARCH NEW_SEARCH NewSearch NEW_SEARCH newSearch"),
        ("crm.newUI-v2", "CRM_NEW_UI_V2 CRM_NEW_UI_V2 CrmNewUiV2 CRM_NEW_UI_V2 crmNewUiV2"),
        ("2fa", "FLAG_2FA FLAG_2FA Flag2fa FLAG_2FA flag2fa"), ("_", "FLAG FLAG Flag FLAG flag"),
        ("default", "DEFAULT DEFAULT Default DEFAULT defaultFlag"),
    ])
    func namesFollowTheLanguage(key: String, expected: String) {
        let names = SourceLanguage.allCases.map { $0.name(of: FlagKey(key)) }
        #expect(names.joined(separator: " ") == expected)
    }

    @Test(arguments: SourceLanguage.allCases)
    func textCannotEndAComment(language: SourceLanguage) {
        let comment = language.documentation("a\n\r\u{2028}\u{feff}b */\u{301} c")
        #expect(
            language == .java ? comment == "/** a b &#42;/&#769; c */" : comment.contains("a b *")
        )
        #expect(language != .typescript || comment == "/** a b * /\u{301} c */")
    }

    @Test func stringsAreEscaped() {
        let text = "ñ\"\\(x)\n\u{202e}"
        #expect(SourceLanguage.swift.quoted(text) == #""ñ\"\\(x)\u{a}\u{202e}""#)
        #expect(SourceLanguage.java.quoted(text) == #""\u00f1\"\\(x)\012\u202e""#)
        #expect(SourceLanguage.go.quoted(text) == #""ñ\"\\(x)\U0000000a\U0000202e""#)
    }

    @Test(arguments: SourceLanguage.allCases)
    func referencesAreUsesOfConstants(language: SourceLanguage) {
        let keys = ["new-search", "new_search", "old_menu", "unused_menu"].map { FlagKey($0) }
        var scanner = KeyScanner(keys: keys, constantsIn: [language])
        let files = [
            "flags": "\u{feff}\(language.header)\r\n\(keys.map(\.rawValue))",
            "app": "flags.\(language.distinctName(of: keys[0]))\nf(\(language.name(of: keys[2])))",
        ]
        for (name, text) in files {
            var rest = Array(text.utf8)
            _ = scanner.scan(name) {
                defer { rest = [] }
                return rest
            }
        }
        let found = scanner.found.flatMap { flag in flag.locations.map { "\(flag.key):\($0.line)" }
        }
        #expect(found == ["new-search:1", "old_menu:2"])
        #expect(scanner.languages == [language])
    }
}
