internal import BanderaWire
internal import CBanderaMessages
internal import Flags

extension Evaluation: WireStruct {
    static func initialize(_ message: UnsafeMutablePointer<Bandera__Flags__V1__Evaluation>?) {
        bandera__flags__v1__evaluation__init(message)
    }

    func fill(_ message: inout Bandera__Flags__V1__Evaluation, in arena: Arena) {
        message.value = self.value?.build(in: arena)
        if let variation = self.variation {
            message.chosen_case = BANDERA__FLAGS__V1__EVALUATION__CHOSEN_VARIATION
            message.variation = arena.bytes(variation)
        }
        message.reason = self.reason.raw
        if let errorCode = self.errorCode { message.error = errorCode.raw }
    }

    /// Reads the C form; there is a value exactly when there is no error.
    init(_ message: UnsafePointer<Bandera__Flags__V1__Evaluation>) throws(WireError) {
        let raw = message.pointee
        var value: Value?
        var errorCode: EvaluationErrorCode?
        if raw.error == BANDERA__FLAGS__V1__EVALUATION_ERROR__EVALUATION_ERROR_UNSPECIFIED {
            value = try readMessage(raw.value, "value")
        } else {
            errorCode = try EvaluationErrorCode(raw.error)
        }
        var variation: String?
        if raw.chosen_case == BANDERA__FLAGS__V1__EVALUATION__CHOSEN_VARIATION {
            variation = try raw.variation.identifier("variation")
        }
        self.init(
            value: value,
            variation: variation,
            reason: try EvaluationReason(raw.reason),
            errorCode: errorCode
        )
    }
}

extension Explanation.Step: WireStruct {
    static func initialize(_ message: UnsafeMutablePointer<Bandera__Flags__V1__ExplanationStep>?) {
        bandera__flags__v1__explanation_step__init(message)
    }

    func fill(_ message: inout Bandera__Flags__V1__ExplanationStep, in arena: Arena) {
        message.name = arena.bytes(self.name)
        message.n_inputs = self.inputs.count
        message.inputs = arena.fields(self.inputs)
        message.outcome = arena.bytes(self.outcome)
        message.is_decisive = self.isDecisive ? 1 : 0
    }

    init(_ message: UnsafePointer<Bandera__Flags__V1__ExplanationStep>) throws(WireError) {
        let raw = message.pointee
        self.init(
            name: try raw.name.text("step"),
            inputs: try readNotes(
                raw.n_inputs,
                raw.inputs,
                max: ClientProtocolLimits.documentElementsMax,
                "inputs",
                .document
            ),
            outcome: try raw.outcome.text("outcome"),
            isDecisive: raw.is_decisive != 0
        )
    }
}
