/// Everything that forms can do.
enum PanelActions {
    static var all: [any PanelAction.Type] {
        [
            // Releasing.
            FlagCreateAction.self, FlagEditAction.self, FlagSwitchAction.self, FlagBulkAction.self,
            FlagLifecycleAction.self, FlagOverrideAction.self,
            FlagRestoreAction.self, SegmentSaveAction.self, SegmentRemoveAction.self,
            SegmentListAction.self,
            ReleaseStartAction.self, ReleaseControlAction.self, ProposalDecideAction.self,
            EmergencyRollbackAction.self, AlertAcknowledgeAction.self,
            ReleasePlanSaveAction.self, ReleasePlanRemoveAction.self,
            ExperimentStartAction.self, ExperimentStopAction.self,
            FlagPromoteAction.self, FlagCloneAction.self, ProposalCommentAction.self,
            ChangeSetCancelAction.self, ChangeUndoAction.self, ChangeResubmitAction.self,
            ReleaseRetryAction.self, ReleaseGuardrailsAction.self, FlagImportAction.self,

            // Monitoring.
            TransferAction.self, FinalizeUpgradeAction.self, RetentionAction.self,
            EventSettingsAction.self, EventEraseAction.self, MetricSaveAction.self,
            MetricRemoveAction.self,

            // Administration.
            SavePlanAction.self, RemovePlanAction.self, GrantFeaturesAction.self,
            SaveCompanyAction.self, RemoveCompanyAction.self, ImportCompaniesAction.self,
            CreateOrganizationAction.self, SaveOrganizationAction.self,
            RemoveOrganizationAction.self, SaveEnvironmentAction.self, RemoveEnvironmentAction.self,
            SaveBrandingAction.self, VerifyHistoryAction.self,
            SaveChannelAction.self, RemoveChannelAction.self, TestChannelAction.self,

            // People.
            AddMembersAction.self, ChangeRolesAction.self, RemoveMemberAction.self,
            InviteMemberAction.self, WithdrawInvitationAction.self,
            NameMemberAction.self, SignOutMemberAction.self, EraseMemberAction.self,
            CreateTokenAction.self,
            RevokeTokenAction.self, RenewTokenAction.self,
        ]
    }
}
