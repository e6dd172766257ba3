internal import Gateway
internal import Spreadsheets

/// A table as a file for spreadsheets.
struct CSVTable {
    let columns: [String]
    let rows: [[String]]

    var text: String { SheetWriter.text([self.columns] + self.rows) }

    /// The table as the file `NAME.csv`.
    func download(as name: String) -> WebResponse {
        .download("\(name).csv", type: "text/csv; charset=utf-8", Array(self.text.utf8))
    }
}
