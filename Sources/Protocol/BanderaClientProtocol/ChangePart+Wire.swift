internal import BanderaWire
internal import CServiceMessages
internal import Flags

extension ChangePart: WireStruct {
    static func initialize(_ message: UnsafeMutablePointer<Bandera__V1__ChangePart>?) {
        bandera__v1__change_part__init(message)
    }

    func fill(_ message: inout Bandera__V1__ChangePart, in arena: Arena) {
        message.write = WriteRequest(command: self.command, basedOn: self.basedOn).build(in: arena)
    }

    init(_ message: UnsafePointer<Bandera__V1__ChangePart>) throws(WireError) {
        let raw = try require(message.pointee.write, "write")
        // Sets within sets would be read by unbounded recursion.
        if raw.pointee.command_case == BANDERA__V1__WRITE_REQUEST__COMMAND_TENANCY,
            let kind = raw.pointee.tenancy?.pointee.kind_case,
            kind == BANDERA__V1__TENANCY_COMMAND__KIND_STAGE_CHANGES
                || kind == BANDERA__V1__TENANCY_COMMAND__KIND_SUBMIT_CHANGES
        {
            throw WireError(code: .outOfRange, message: "a change set within a change set")
        }
        let write = try WriteRequest(raw)
        self.init(write.command, basedOn: write.basedOn)
    }
}
