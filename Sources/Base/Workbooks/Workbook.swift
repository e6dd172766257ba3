/// Reads Excel workbooks (`.xlsx`, Office Open XML).
package enum Workbook {
    /// Why a file cannot be read.
    package enum Failure: Error, Equatable {
        case damaged
        /// A ZIP file of another kind, such as an OpenDocument spreadsheet.
        case otherFormat
        case tooLarge
    }

    /// The bytes of XML that are unpacked.
    package static let unpackedBytesMax = 128 << 20
    /// The last row and column of a sheet.
    static let rowsMax = 1 << 20
    static let columnsMax = 1 << 14

    /// Whether bytes start as a ZIP file does.
    package static func marks(_ bytes: [UInt8]) -> Bool { bytes.starts(with: [0x50, 0x4B, 3, 4]) }

    /// The first visible sheet that is not empty, as CSV of at most `bytesMax` bytes; its rows keep their numbers.
    ///
    /// - Parameter skipped: the number of such sheets to pass over.
    package static func csv(
        _ bytes: [UInt8],
        bytesMax: Int,
        skipping skipped: Int = 0
    ) throws(Failure) -> [UInt8] {
        let archive = try ZipArchive(bytes)
        guard archive.contains("xl/workbook.xml") else { throw .otherFormat }
        let contents = try WorkbookContents(archive)
        var skipped = skipped
        for sheet in contents.sheets {
            let reader = WorksheetReader(contents, bytesMax: bytesMax)
            try archive.parse(sheet, reader.take)
            guard !reader.csv.isEmpty else { continue }
            if skipped == 0 { return reader.csv }
            skipped -= 1
        }
        return []
    }
}
