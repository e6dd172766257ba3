internal import BanderaChecksum
internal import BanderaClientProtocol
internal import Flags

/// Verifies the hash chains in archives and exports, without asking any node.
///
/// A chain starts with the organization's first row, or at a cut that one of its own rows records.
struct ExportedChains {
    private struct Part {
        let first: ChainedRow
        var chain: HistoryChain

        init(_ first: ChainedRow) {
            self.first = first
            self.chain = HistoryChain(before: first)
        }

        mutating func check(_ row: ChainedRow) {
            self.chain.check(row)
            guard row.link.kind == ObjectHistoryRow.Kind.history.rawValue,
                let value = try? JSONReader.value(row.link.after),
                let cut = try? DocumentReader(value, "a cut", ["rows", "last_id", "hash"]),
                (try? cut.text("hash")) == self.first.previousHash,
                let rows: UInt64 = try? cut.whole("rows")
            else { return }
            self.chain.notePruned(rows)
        }

        /// Whether rows before the first are missing, although they were not pruned.
        var lacksStart: Bool {
            self.first.previousHash != PortableSHA256.Digest.zero.hex && self.chain.pruned == 0
                && self.chain.firstBad != self.first.link.id
        }
    }

    private var parts: [String: Part] = [:]
    /// The hashes of the rows of earlier files, by row ID.
    private var earlier: [UInt64: PortableSHA256.Digest] = [:]

    /// Whether a file begins before all rows that were checked of its organization.
    func isOlder(_ rows: [ChainedRow]) -> Bool {
        guard let row = rows.first?.link, let part = self.parts[row.organization] else {
            return false
        }
        return row.id < part.first.link.id
    }

    /// Checks the next file.
    ///
    /// It may begin with rows of earlier files: an interrupted run archives more than it deletes.
    mutating func add(_ rows: [ChainedRow]) {
        let fresh = rows.drop { row in
            guard let known = self.earlier[row.link.id] else { return false }
            var alone = HistoryChain(before: row)
            return alone.check(row) && alone.head == known
        }
        for row in fresh {
            self.parts[row.link.organization, default: Part(row)].check(row)
            self.earlier[row.link.id] = PortableSHA256.Digest(hex: row.hash)
        }
    }

    /// One verdict for each organization, sorted.
    var verdicts: [HistoryVerdict] {
        self.parts.sorted { $0.key < $1.key }.map { organization, part in
            var verdict = HistoryVerdict(
                organization: organization,
                rows: part.chain.rows,
                firstBad: part.lacksStart ? part.first.link.id : part.chain.firstBad,
                head: part.chain.head.hex,
                node: nil,
                erased: part.chain.erased
            )
            verdict.isGap = part.lacksStart || part.chain.isGap
            verdict.pruned = part.chain.pruned
            return verdict
        }
    }
}

extension HistoryChain {
    /// Begins at the hash that `row` names as the previous one.
    init(before row: ChainedRow) {
        self.init(after: PortableSHA256.Digest(hex: row.previousHash) ?? .zero)
    }
}
