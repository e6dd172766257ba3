internal import BanderaWire
internal import CServiceMessages
internal import Flags

extension FlagPatch.Bound: WireStruct {
    static func initialize(_ message: UnsafeMutablePointer<Bandera__Flags__V1__Bound>?) {
        bandera__flags__v1__bound__init(message)
    }

    func fill(_ message: inout Bandera__Flags__V1__Bound, in arena: Arena) {
        guard case .at(let time) = self else { return }
        message.at_case = BANDERA__FLAGS__V1__BOUND__AT_AT_MS
        message.at_ms = time.milliseconds
    }

    init(_ message: UnsafePointer<Bandera__Flags__V1__Bound>) throws(WireError) {
        self =
            message.pointee.at_case == BANDERA__FLAGS__V1__BOUND__AT_AT_MS
            ? .at(Timestamp(milliseconds: message.pointee.at_ms)) : .none
    }
}
