internal import CLibZip

/// A ZIP file in memory, whose entries are unpacked piece by piece, up to a limit for all of them.
final class ZipArchive {
    private let bytes: UnsafeMutableBufferPointer<UInt8>
    private let archive: OpaquePointer
    private var room = Workbook.unpackedBytesMax

    init(_ content: [UInt8]) throws(Workbook.Failure) {
        let bytes = UnsafeMutableBufferPointer<UInt8>.allocate(capacity: content.count)
        _ = bytes.initialize(from: content)
        let source = zip_source_buffer_create(bytes.baseAddress, zip_uint64_t(bytes.count), 0, nil)
        guard let source, let archive = zip_open_from_source(source, ZIP_RDONLY, nil) else {
            zip_source_free(source)
            bytes.deallocate()
            throw .damaged
        }
        (self.bytes, self.archive) = (bytes, archive)
    }

    deinit {
        zip_discard(self.archive)
        self.bytes.deallocate()
    }

    func contains(_ name: String) -> Bool {
        zip_name_locate(self.archive, name, zip_flags_t(ZIP_FL_NOCASE)) >= 0
    }

    /// Passes on the pieces of an entry; the last one is empty.
    func read(
        _ name: String,
        _ take: (UnsafeBufferPointer<CChar>) throws(Workbook.Failure) -> Void
    ) throws(Workbook.Failure) {
        guard let file = zip_fopen(self.archive, name, zip_flags_t(ZIP_FL_NOCASE)) else {
            throw .damaged
        }
        defer { zip_fclose(file) }
        let buffer = UnsafeMutableBufferPointer<CChar>.allocate(capacity: 64 << 10)
        defer { buffer.deallocate() }
        while true {
            let count = Int(zip_fread(file, buffer.baseAddress, zip_uint64_t(buffer.count)))
            guard count >= 0 else { throw .damaged }
            // The sizes that a file states can be false.
            self.room -= count
            guard self.room >= 0 else { throw .tooLarge }
            try take(UnsafeBufferPointer(rebasing: buffer[..<count]))
            if count == 0 { return }
        }
    }
}
