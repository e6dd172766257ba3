/// Everything that forms can do.
enum PanelActions {
    static var all: [any PanelAction.Type] {
        [
            // Releasing.

            // Monitoring.
            TransferAction.self,

            // Administration.
            SavePlanAction.self, RemovePlanAction.self, GrantFeaturesAction.self,
            SaveCompanyAction.self, RemoveCompanyAction.self, ImportCompaniesAction.self,
            CreateOrganizationAction.self, SaveOrganizationAction.self,
            RemoveOrganizationAction.self, SaveEnvironmentAction.self, RemoveEnvironmentAction.self,
            SaveBrandingAction.self, UndoEntryAction.self, VerifyHistoryAction.self,

            // People.
        ]
    }
}
