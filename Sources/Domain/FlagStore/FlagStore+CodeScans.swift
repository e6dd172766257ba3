package import Flags

/// Uploaded code references.
///
/// CI jobs upload a scan for every commit, so scans add no history rows and push nothing to watchers.
extension FlagStore {
    /// The latest scan of each repository, sorted by repository.
    package func codeScans(in environment: EnvironmentID) -> [CodeScan] {
        self.states[environment]?.codeScans.values.sorted { $0.repository < $1.repository } ?? []
    }

    mutating func put(_ upload: CodeScan, _ stamp: CommandStamp) throws(Refusal) -> [Effect] {
        let environment = upload.environment
        guard let scans = self.states[environment]?.codeScans else {
            throw .noEnvironment(environment)
        }
        var scan = try Refusal.checking { () throws(FlagsError) in try upload.validated() }
        let old = scans[scan.repository]
        try Self.checkBase(stamp.basedOn, .theScanOf(scan.repository), changedAt: old?.revision)
        let countMax = CodeScanLimits.repositoriesPerEnvironmentMax
        guard old != nil || scans.count < countMax else {
            throw .tooMany(.scannedRepositories, countMax)
        }
        let used = self.tenants[environment.organization]?.codeScanBytes ?? 0
        let bytesMax = CodeScanLimits.bytesPerOrganizationMax
        guard used - (old?.bytes ?? 0) + scan.bytes <= bytesMax else {
            throw .tooMany(.referenceBytes, bytesMax)
        }
        if scan.keysRevision == .zero || scan.keysRevision > stamp.revision {
            scan.keysRevision = stamp.revision
        }
        scan.uploadedAt = self.time
        scan.revision = stamp.revision
        self.setCodeScan(scan, of: scan.repository, in: environment)
        return [.codeScan(scan)]
    }

    mutating func removeCodeScan(
        of repository: String,
        in environment: EnvironmentID,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        guard self.hasEnvironment(environment) else { throw .noEnvironment(environment) }
        guard let scan = self.states[environment]?.codeScans[repository] else {
            throw .missing(.scanOf(repository), in: environment)
        }
        try Self.checkBase(stamp.basedOn, .theScanOf(repository), changedAt: scan.revision)
        self.setCodeScan(nil, of: repository, in: environment)
        return [.codeScanRemoved(scan)]
    }

    /// Adds, replaces or removes a scan, and updates the organization's total size.
    mutating func setCodeScan(
        _ scan: CodeScan?,
        of repository: String,
        in environment: EnvironmentID
    ) {
        let old = self.states[environment]?.codeScans[repository]
        self.states[environment]?.codeScans[repository] = scan
        self.tenants[environment.organization]?.codeScanBytes +=
            (scan?.bytes ?? 0) - (old?.bytes ?? 0)
    }
}
