internal import BanderaWire
internal import Flags
internal import Markup
internal import Views

/// The form of the current organization (`edit`) or the current environment (`environment`).
struct TenantEditPage: PanelPage {
    let context: PanelContext
    let title: String
    private let action: any PanelAction.Type
    private let fields: HTML
    private let removal: HTML

    init(_ context: PanelContext) async throws {
        self.context = context
        switch context.address.rest {
        case ["edit"]:
            let organization = try context.existing(context.organization)
            self.title = context.say("Organization ", "Organización ") + organization.id
            self.action = SaveOrganizationAction.self
            self.fields = SaveOrganizationAction(context: context).fields(organization)
            self.removal = context.removeButton(RemoveOrganizationAction.self, id: organization.id)
        case ["environment"]:
            let environment = try context.existing(context.store.environment(context.environment))
            self.title = context.say("Environment ", "Entorno ") + environment.id.description
            self.action = SaveEnvironmentAction.self
            self.fields = SaveEnvironmentAction(context: context).fields(environment)
            self.removal = context.removeButton(
                RemoveEnvironmentAction.self,
                id: environment.id.environment
            )
        default: throw Status(code: .notFound)
        }
    }

    var contents: HTML {
        """
        \(self.sectionCrumb)<div class="head"><h1>\(self.title)</h1>\(self.removal)</div>\(self.readOnlyNotice(.manageTenancy))
        <form class="object" id="tenant" method="post" action="\(self.link(to: self.action))" data-edit>
        \(self.fields)\(self.saveBar(needs: .manageTenancy))</form>
        """
    }
}
