import FlagStore
import Flags
import Testing

struct LogoPlaceholderTests {
    private func acme(_ base64: String = "AAAA") -> Organization {
        var acme = Organization(id: "acme", name: "Acme")
        acme.branding.logo = "data:image/png;base64," + base64
        return acme
    }

    @Test func aWriteWithThePlaceholderKeepsTheLogo() {
        var log = Log.prepared(isCurrent: true)
        log.apply(.putOrganization(self.acme()))
        var shown = self.acme().withLogoPlaceholder
        #expect(log.apply(.putOrganization(shown)).rows.isEmpty)
        shown.quotas.flags = 7
        #expect(log.apply(.putOrganization(shown)).refusal == nil)
        #expect(log.store.organization("acme")?.quotas.flags == 7)
        #expect(log.store.organization("acme")?.branding == self.acme().branding)
    }

    @Test func thePlaceholderOfAnotherLogoIsRefused() {
        var log = Log.prepared(isCurrent: true)
        let write = Command.putOrganization(self.acme().withLogoPlaceholder)
        #expect(log.apply(write).refusal == .invalid)
        log.apply(.putOrganization(self.acme("BBBB")))
        #expect(log.apply(write).refusal == .invalid)
    }

    @Test func theFirstFormatLevelStoresItAsAURL() {
        var log = Log.prepared()
        #expect(log.apply(.putOrganization(self.acme().withLogoPlaceholder)).refusal == nil)
        #expect(log.store.organization("acme")?.hasLogoPlaceholder == true)
    }
}
