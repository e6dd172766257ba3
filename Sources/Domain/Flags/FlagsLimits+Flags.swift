/// The size limits for flags and tenants, which are checked when a command is validated.
extension FlagsLimits {
    /// The maximum number of flags in one environment.
    ///
    /// Archived flags count, because their keys stay reserved.
    public static let flagsPerEnvironmentMax = 20_000
    /// The maximum number of organizations in a cluster.
    public static let organizationsMax = 10_000
    /// The maximum number of environments in one organization.
    public static let environmentsPerOrganizationMax = 100
    /// The maximum number of plans in one organization.
    public static let plansPerOrganizationMax = 1_000
    /// The maximum number of companies in one organization.
    public static let companiesPerOrganizationMax = 100_000

    /// The maximum number of segments in one environment.
    public static let segmentsPerEnvironmentMax = 10_000
    /// The maximum number of members in one organization.
    public static let membersPerOrganizationMax = 10_000
    /// The maximum number of tokens in one organization, including revoked and expired ones.
    ///
    /// At the limit, a new token replaces the oldest revoked or expired token.
    public static let tokensPerOrganizationMax = 10_000
    /// The maximum number of alerts kept per organization, beyond which the oldest is removed.
    public static let alertsPerOrganizationMax = 1_000
    /// The maximum number of ended releases kept per organization, beyond which the oldest is
    /// removed.
    public static let endedReleasesPerOrganizationMax = 1_000

    /// The maximum size of a flag's key, in UTF-8 bytes.
    public static let keyBytesMax = 128
    /// The maximum size of a description, in UTF-8 bytes.
    public static let descriptionBytesMax = 4_096
    /// The maximum size of the reason for a change, in UTF-8 bytes.
    public static let reasonBytesMax = 1_024
    /// The serial number of a certificate, in hexadecimal digits: 24 bytes; RFC 5280 allows 20.
    package static let serialDigitsMax = 48
    /// The name of a certificate's holder; one of an SDK has two identifiers.
    package static let holderBytesMax = 512
    /// The maximum size of a variation's name, in UTF-8 bytes.
    public static let variationNameBytesMax = 128
    /// The maximum size of a salt, in UTF-8 bytes.
    public static let saltBytesMax = 256
    /// The maximum size of the prefix and of the suffix of a hashing, in UTF-8 bytes.
    static let affixBytesMax = 1_024
    /// The maximum number of ranges in a clause with `position`, each of which hashes the unit.
    package static let rangesPerClauseMax = 16
    /// The maximum size of a text that a lenient clause reads as a number, in UTF-8 bytes.
    static let numberTextBytesMax = 256
    /// The maximum size of an attribute's name, such as the bucketing attribute, in UTF-8 bytes.
    public static let attributeNameBytesMax = 256
    /// The maximum size of one entry of an audience list, in UTF-8 bytes.
    public static let audienceEntryBytesMax = 256

    /// The maximum size of a tag, in UTF-8 bytes.
    public static let tagBytesMax = 64
    /// The maximum size of a flag's owner, in UTF-8 bytes.
    public static let ownerBytesMax = 256
    /// The maximum size of a target value, segment entry or override subject, in UTF-8 bytes.
    public static let unitBytesMax = 256
    /// The maximum size of a string value in a clause, in UTF-8 bytes.
    public static let clauseTextBytesMax = 1_024
    /// The maximum size of a regular expression, in UTF-8 bytes.
    public static let patternBytesMax = 1_024
    /// The maximum size of a logo's URL, in UTF-8 bytes.
    public static let addressBytesMax = 2_048
    /// The maximum size of an uploaded logo before encoding, in bytes.
    ///
    /// The logo's `data:` URL must fit in 16 KiB, the longest string that released clients accept.
    public static let logoBytesMax = 12_000
    /// The maximum size of a host's name, in UTF-8 bytes.
    public static let hostBytesMax = 253
    /// The maximum size of a language tag, in UTF-8 bytes.
    public static let localeBytesMax = 35
    /// The maximum size of the name of a time zone, in UTF-8 bytes.
    public static let timeZoneBytesMax = 64

    /// The maximum number of tags in one flag.
    public static let tagsMax = 64
    /// The maximum number of rules in one flag.
    public static let rulesPerFlagMax = 500
    /// The maximum number of clauses in one rule.
    public static let clausesPerRuleMax = 100
    /// The maximum number of values in one clause.
    public static let valuesPerClauseMax = 4_096
    /// The maximum number of target lists in one flag.
    public static let targetsPerFlagMax = 256
    /// The maximum number of values in one target.
    public static let valuesPerTargetMax = 10_000
    /// The maximum number of overrides in one flag.
    public static let overridesPerFlagMax = 1_000
    /// The maximum number of prerequisites in one flag.
    public static let prerequisitesPerFlagMax = 32
    /// The maximum number of flags or segments that one dependency check visits.
    public static let dependenciesVisitedMax = 10_000
    /// The maximum number of rules in one segment.
    public static let rulesPerSegmentMax = 200
    /// The maximum number of entries in one list of a segment.
    public static let segmentEntriesMax = 16_384
    /// The maximum total size of a segment's lists and rules, in bytes.
    ///
    /// The segment's command must fit in one frame.
    public static let segmentBytesMax = 786_432
    /// The maximum number of included entries in a segment and its parts.
    package static let listedEntriesMax = 100_000
    /// The unchanged entries of a segment from which history and watches have only its edit.
    package static let editedEntriesMin = 256
    /// The maximum number of components in an attribute path.
    public static let attributePathDepthMax = 16
    /// The maximum number of attributes in one company.
    public static let companyAttributesMax = 64
    /// The maximum total size of a company's attributes, in bytes.
    public static let companyAttributesBytesMax = 16_384
    /// The maximum size of a schema, as measured by `Value.sizeInBytes`.
    public static let schemaBytesMax = 65_536
    /// The maximum number of values and subschemas visited when validating a flag's values.
    public static let schemaStepsMax = 200_000
    /// The maximum number of steps in one release.
    public static let releaseStepsMax = 100
    /// The bytes of the working hours of a release plan.
    package static let hoursBytesMax = 128
    /// The offsets from UTC in a release plan.
    package static let utcOffsetsMax = 64
    /// The days for which a release plan has the offsets of its time zone; the last one applies afterwards.
    package static let utcOffsetDays: Int64 = 3 * 366
    /// The maximum number of allowed web origins for an environment's HTTP APIs.
    public static let webOriginsMax = 32
    /// The maximum number of approvals that one release step can require.
    public static let approvalsPerStepMax = 20
    /// The maximum hold time of one release step: 366 days.
    public static let holdMillisecondsMax: Int64 = 366 * 86_400_000

    /// The maximum number of variations in one flag.
    public static let variationsMax = 64
    /// The maximum number of entries in one audience list.
    public static let audienceEntriesMax = 1_000
    /// The maximum size of a variation's value, as measured by `Value.sizeInBytes`.
    public static let valueBytesMax = 65_536
    /// The maximum total size of a flag's variations, audience, labels and targeting, in bytes.
    ///
    /// A flag must fit in one frame.
    public static let flagBytesMax = 262_144
    /// The maximum number of attributes in an evaluation context.
    public static let contextAttributesMax = 256

    /// Entries up to which a membership list is searched in order rather than hashed.
    static let membershipScanMax = 8
}
