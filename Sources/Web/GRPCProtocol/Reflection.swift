package import BanderaWire
internal import CGRPCMessages

/// gRPC's reflection service, on the descriptors that `proto/generate` embeds.
package enum Reflection {
    private struct File {
        let name: String
        let imports: [String]
        let services: [String]
        let symbols: Set<String>
        let descriptor: [UInt8]
    }

    private enum Question {
        case services
        case file(File?)
        /// No message has extensions.
        case extensionNumbers(type: String)
    }

    private typealias Response = Grpc__Reflection__V1__ServerReflectionResponse

    private static let files: [File] = {
        func names(_ list: UnsafePointer<CChar>) -> [String] {
            String(cString: list).split(separator: " ").map(String.init)
        }
        var files: [File] = []
        while let file = cgrpc_file_at(files.count)?.pointee {
            let bytes = UnsafeRawBufferPointer(start: file.descriptor, count: file.descriptor_bytes)
            files.append(
                File(
                    name: String(cString: file.name),
                    imports: names(file.imports),
                    services: names(file.services),
                    symbols: Set(names(file.symbols)),
                    descriptor: Array(bytes)
                )
            )
        }
        return files
    }()

    /// The full names of all services, sorted.
    package static let services = Self.files.flatMap(\.services).sorted()

    /// The `ServerReflectionResponse` to a `ServerReflectionRequest`.
    package static func response(to request: [UInt8]) throws(Status) -> [UInt8] {
        let (host, question) = try unpacked(
            request,
            grpc__reflection__v1__server_reflection_request__unpack
        ) { (message) throws(WireError) -> ([UInt8], Question) in
            (message.host.array(), try Self.question(message))
        }
        return packed(grpc__reflection__v1__server_reflection_response__init) { message, arena in
            message.valid_host = arena.bytes(host)
            message.original_request = arena.bytes(request)
            Self.answer(question, in: &message, arena)
        }
    }

    private static func question(
        _ message: Grpc__Reflection__V1__ServerReflectionRequest
    ) throws(WireError) -> Question {
        switch message.message_request_case {
        case GRPC__REFLECTION__V1__SERVER_REFLECTION_REQUEST__MESSAGE_REQUEST_LIST_SERVICES:
            return .services
        case GRPC__REFLECTION__V1__SERVER_REFLECTION_REQUEST__MESSAGE_REQUEST_FILE_BY_FILENAME:
            let name = try message.file_by_filename.string()
            return .file(Self.files.first { $0.name == name })
        case GRPC__REFLECTION__V1__SERVER_REFLECTION_REQUEST__MESSAGE_REQUEST_FILE_CONTAINING_SYMBOL:
            return .file(Self.file(declaring: try message.file_containing_symbol.string()))
        case GRPC__REFLECTION__V1__SERVER_REFLECTION_REQUEST__MESSAGE_REQUEST_ALL_EXTENSION_NUMBERS_OF_TYPE:
            let type = try message.all_extension_numbers_of_type.string()
            return Self.file(declaring: type) == nil ? .file(nil) : .extensionNumbers(type: type)
        default: return .file(nil)
        }
    }

    private static func file(declaring symbol: String) -> File? {
        Self.files.first { $0.symbols.contains(symbol) }
    }

    private static func answer(_ question: Question, in message: inout Response, _ arena: Arena) {
        switch question {
        case .services:
            message.message_response_case =
                GRPC__REFLECTION__V1__SERVER_REFLECTION_RESPONSE__MESSAGE_RESPONSE_LIST_SERVICES_RESPONSE
            message.list_services_response = arena.message(
                grpc__reflection__v1__list_service_response__init
            ) { list in
                list.n_service = Self.services.count
                list.service = arena.messages(
                    Self.services,
                    grpc__reflection__v1__service_response__init
                ) { $1.name = arena.bytes($0) }
            }
        case .file(let file?):
            let descriptors = Self.withImports(file).map { arena.bytes($0.descriptor) }
            message.message_response_case =
                GRPC__REFLECTION__V1__SERVER_REFLECTION_RESPONSE__MESSAGE_RESPONSE_FILE_DESCRIPTOR_RESPONSE
            message.file_descriptor_response = arena.message(
                grpc__reflection__v1__file_descriptor_response__init
            ) { list in
                list.n_file_descriptor_proto = descriptors.count
                // Empty strings reserve the array.
                list.file_descriptor_proto = arena.strings(descriptors.map { _ in "" })
                for index in descriptors.indices {
                    list.file_descriptor_proto[index] = descriptors[index]
                }
            }
        case .extensionNumbers(let type):
            message.message_response_case =
                GRPC__REFLECTION__V1__SERVER_REFLECTION_RESPONSE__MESSAGE_RESPONSE_ALL_EXTENSION_NUMBERS_RESPONSE
            message.all_extension_numbers_response = arena.message(
                grpc__reflection__v1__extension_number_response__init
            ) { $0.base_type_name = arena.bytes(type) }
        case .file(nil):
            message.message_response_case =
                GRPC__REFLECTION__V1__SERVER_REFLECTION_RESPONSE__MESSAGE_RESPONSE_ERROR_RESPONSE
            message.error_response = arena.message(grpc__reflection__v1__error_response__init) {
                $0.error_code = Int32(StatusCode.notFound.rawValue)
                $0.error_message = arena.bytes("this node has no such file, symbol or extension")
            }
        }
    }

    /// A file, followed by all that it imports directly or not.
    private static func withImports(_ file: File) -> [File] {
        var found = [file]
        var index = 0
        while index < found.count {
            let missing = Set(found[index].imports).subtracting(found.map(\.name))
            found += Self.files.filter { missing.contains($0.name) }
            index += 1
        }
        return found
    }
}
