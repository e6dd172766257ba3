/// Unicode's general categories, for `\p{…}`.
///
/// They come from a table, so that they do not depend on the versions of Swift and PCRE2. Its
/// Unicode version is that of PCRE2 10.42, so that stored patterns keep their answers.
enum GeneralCategories {
    /// The sets by their names, such as `Lu`, `L`, `L&` and `Any`.
    static let sets: [String: CodePointSet] = {
        let runs = Self.table.split(whereSeparator: \.isWhitespace)
        let starts =
            runs.compactMap { UInt32($0.dropFirst(2), radix: 16) } + [CodePointSet.last + 1]
        var ranges: [String: [ClosedRange<UInt32>]] = ["Any": CodePointSet.all.ranges]
        for (index, run) in runs.enumerated() {
            let range = starts[index]...starts[index + 1] - 1
            ranges[String(run.prefix(1)), default: []].append(range)
            ranges[String(run.prefix(2)), default: []].append(range)
        }
        ranges["L&"] = Self.cased.flatMap { ranges[$0] ?? [] }
        return ranges.mapValues { CodePointSet($0) }
    }()

    /// The categories of letters with a case.
    static let cased = ["Lu", "Ll", "Lt"]
}
