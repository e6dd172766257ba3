internal import BanderaPatterns

/// The `programs` of clauses, which SDKs in other languages run instead of regular expressions.
///
/// They are derived, so they are in no stored document and no digest.
extension Value {
    /// The document of a flag or a segment, with `programs` in its `matches` clauses.
    package var withPrograms: Value { self.updating("rules", \.rulesWithPrograms) }

    /// The same for the `rules` of such a document.
    var rulesWithPrograms: Value {
        var compiler = PatternCompiler()
        return self.mappingElements { rule in
            rule.updating("clauses") { clauses in
                clauses.mappingElements { $0.addingPrograms(of: &compiler) }
            }
        }
    }

    /// The object with the value of one member transformed, if it has that member.
    package func updating(_ name: String, _ transform: (Value) -> Value) -> Value {
        guard case .object(let fields) = self else { return self }
        return .object(
            fields.map { $0.name == name ? Field(name: name, value: transform($0.value)) : $0 }
        )
    }

    /// The array with each element transformed.
    package func mappingElements(_ transform: (Value) -> Value) -> Value {
        if case .array(let elements) = self { .array(elements.map(transform)) } else { self }
    }

    private func addingPrograms(of compiler: inout PatternCompiler) -> Value {
        guard case .object(let fields) = self,
            fields.value(named: "operator") == .string(ClauseOperator.matches.rawValue),
            let values = fields.value(named: "values")
        else { return self }
        let ignoresCase = fields.value(named: "ignore_case") == .bool(true)
        let programs = values.mappingElements { value in
            guard case .string(let source) = value else { return .null }
            return (try? compiler.program(source, ignoresCase: ignoresCase))?.document ?? .null
        }
        return .object((fields + [Field(name: "programs", value: programs)]).sortedByName())
    }
}

extension PatternProgram {
    fileprivate var document: Value {
        let classes = self.classes.map { set in
            Value.array(set.ranges.flatMap { [.whole($0.lowerBound), .whole($0.upperBound)] })
        }
        let code = self.code.map { instruction -> Value in
            switch instruction {
            case .consume(let index): ["class", .whole(index)]
            case .split(let one, let other): ["split", .whole(one), .whole(other)]
            case .jump(let target): ["jump", .whole(target)]
            case .require(let assertion): ["assert", .string(assertion.rawValue)]
            case .match: ["match"]
            }
        }
        return ["classes": .array(classes), "code": .array(code)]
    }
}
