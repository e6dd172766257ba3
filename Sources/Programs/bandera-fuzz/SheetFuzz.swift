internal import Spreadsheets

/// A text, CSV or Excel file, read as a list of IDs and as a table of companies.
enum SheetFuzz {
    static func run(_ input: [UInt8]) {
        if let list = try? IDList(input) {
            precondition(!list.ids.isEmpty, "a list without IDs is accepted")
        }
        _ = try? CompanySheet(input)
    }
}
