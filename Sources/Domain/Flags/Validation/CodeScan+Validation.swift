/// Limits of uploaded code references; all nodes must use the same values.
package enum CodeScanLimits {
    package static let repositoriesPerEnvironmentMax = 200
    /// The size of one scan; it must fit in one request.
    package static let bytesMax = 768 << 10
    package static let bytesPerOrganizationMax = 16 << 20
    /// The locations of one flag in one scan.
    package static let locationsMax = 100
    /// The locations of one flag in an answer, from all repositories.
    package static let listedLocationsMax = 500
    package static let pathBytesMax = 1024
}

extension CodeScan {
    /// The size that counts toward the limits: the texts, and an allowance for each entry.
    package var bytes: Int {
        self.flags.reduce(512) { sum, matches in
            matches.locations.reduce(sum + matches.key.rawValue.utf8.count + 14) {
                $0 + $1.path.utf8.count + 12
            }
        }
    }

    /// Returns the scan with its flags sorted by key, or throws if it is invalid.
    package func validated() throws(FlagsError) -> CodeScan {
        try TextRules.checkText(
            self.repository,
            .repositoryName,
            bytesMax: FlagsLimits.identifierBytesMax
        )
        for part in self.repository.split(separator: "/", omittingEmptySubsequences: false) {
            try TextRules.checkIdentifier(String(part), .repositoryName)
        }
        try TextRules.checkIdentifier(self.commit, .theCommit)
        try TextRules.checkCount(self.bytes, .scanBytes, max: CodeScanLimits.bytesMax)
        for matches in self.flags { try matches.validate() }
        var scan = self
        scan.flags.sort { $0.key < $1.key }
        for (first, next) in zip(scan.flags, scan.flags.dropFirst()) where first.key == next.key {
            throw FlagsError(.invalidDocument, "the scan lists flag \(first.key) twice")
        }
        return scan
    }
}

extension KeyMatches {
    fileprivate func validate() throws(FlagsError) {
        try TextRules.checkIdentifier(self.key.rawValue, .scannedKey)
        try TextRules.checkCount(
            self.locations.count,
            .locationsOf(self.key),
            max: CodeScanLimits.locationsMax
        )
        try TextRules.checkEntries(
            self.locations.map(\.path),
            .paths,
            bytesMax: CodeScanLimits.pathBytesMax
        )
        guard self.count >= self.locations.count else {
            throw FlagsError(.invalidDocument, "flag \(self.key) has more locations than its count")
        }
        guard self.locations.allSatisfy({ $0.line > 0 }) else {
            throw FlagsError(.invalidDocument, "flag \(self.key) has line 0: the first line is 1")
        }
    }
}
