import Flags
import Testing

struct TokenScopeTests {
    private static func actions(_ role: Role, _ scopes: [String]) -> Set<AccessAction> {
        let authority = Authority(role: role, scopes: scopes)
        return Set(AccessAction.allCases.filter { authority.permits($0) })
    }

    @Test(arguments: TokenScope.allCases.map(\.rawValue))
    func aScopeOnlyTakesPermissionsAway(_ scope: String) throws {
        let most = Self.actions(.superAdmin, [scope])
        for role in Role.allCases {
            #expect(Self.actions(role, [scope]) == Self.actions(role, []).intersection(most))
        }
        #expect(most.isDisjoint(with: [.manageAccess, .readAccess, .manageTenancy, .readCluster]))
        #expect(Self.actions(try TokenScope.leastRole(for: [scope]), [scope]) == most)
    }

    @Test func scopesAddUp() {
        let each = ["read", "rollback"].flatMap { Self.actions(.releaseManager, [$0]) }
        #expect(Self.actions(.releaseManager, ["read", "rollback"]) == Set(each))
    }

    @Test func anUnknownScopePermitsNothing() {
        #expect(Self.actions(.superAdmin, ["future"]).isEmpty)
    }
}
