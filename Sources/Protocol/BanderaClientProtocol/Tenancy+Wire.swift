internal import Flags

extension Branding: OmittedWireStruct {
    static var empty: Branding { Branding() }
}

extension Quotas: OmittedWireStruct {
    static var empty: Quotas { Quotas() }
}
