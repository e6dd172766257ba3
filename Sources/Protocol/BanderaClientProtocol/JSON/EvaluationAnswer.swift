package import Flags

/// What a flag evaluated to, with the flag's name.
package struct EvaluationAnswer: JSONAnswer {
    package let environment: EnvironmentID
    package let key: FlagKey
    package let response: EvaluateResponse

    package init(environment: EnvironmentID, key: FlagKey, response: EvaluateResponse) {
        self.environment = environment
        self.key = key
        self.response = response
    }

    package func write(to json: inout JSONWriter) {
        json.beginObject()
        self.writeMembers(to: &json)
        if let explanation = self.response.explanation {
            json.member("explanation", explanation.document)
        }
        json.endObject()
    }

    /// Writes the members without the explanation.
    package func writeMembers(to json: inout JSONWriter) {
        let evaluation = self.response.evaluation
        json.member("environment", self.environment.description)
        json.member("key", self.key.rawValue)
        json.name("value")
        json.value(evaluation.value ?? .null, isFractional: self.response.isFractional)
        json.member("variant", evaluation.variation)
        json.member("reason", evaluation.reason.rawValue)
        json.member("error_code", evaluation.errorCode?.rawValue)
        json.member("revision", self.response.revision.rawValue)
        json.member("node", self.response.node)
        json.member("region", self.response.region)
        json.member("routed", self.response.routed)
        json.member("stale", self.response.isStale)
    }
}

extension EvaluateRequest {
    package func document(of answer: EvaluateResponse) -> EvaluationAnswer {
        EvaluationAnswer(environment: self.environment, key: self.key, response: answer)
    }
}

extension EvaluateAllResponse: JSONAnswer {
    package func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("revision", self.revision.rawValue)
        json.member("stale", self.isStale)
        json.member("flags", self.values)
        json.endObject()
    }
}

extension WatchEvent.Values.FlagValue: JSONAnswer {
    package func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("key", self.flag.rawValue)
        json.name("value")
        json.value(self.evaluation.value ?? .null, isFractional: self.isFractional)
        json.member("variant", self.evaluation.variation)
        json.member("reason", self.evaluation.reason.rawValue)
        json.member("error_code", self.evaluation.errorCode?.rawValue)
        json.endObject()
    }
}
