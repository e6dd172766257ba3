extension JSONSchema {
    /// Checks that `value` conforms to the schema.
    ///
    /// The error includes the path of the invalid part, such as `/limits/0`.
    public func check(_ value: Value) throws(FlagsError) {
        var steps = 0
        try self.check(value, &steps)
    }

    /// The same within what is left of `FlagsLimits.schemaStepsMax` after `steps`, which it adds to.
    func check(_ value: Value, _ steps: inout Int) throws(FlagsError) {
        try self.check(value, "", &steps)
    }

    private func check(
        _ value: Value,
        _ path: String,
        _ steps: inout Int
    ) throws(FlagsError) {
        try Self.step(&steps, 1 + (self.allowed?.count ?? 0))
        guard self.kinds.isEmpty || self.kinds.contains(where: { $0.has(value) }) else {
            throw Self.failure(
                path,
                .hasWrongType(
                    value.kindInWords,
                    Phrase.oneOf(self.kinds.map { .verbatim($0.rawValue) })
                )
            )
        }
        if let allowed = self.allowed, !allowed.contains(value) {
            throw Self.failure(path, .isNotAllowed)
        }
        switch value {
        case .null, .bool: break
        case .number(let number):
            try self.number.check(number, path, .theNumber)
        case .string(let text):
            guard self.length.min != nil || self.length.max != nil else { break }
            try self.length.check(Double(text.unicodeScalars.count), path, .theLength)
        case .array(let elements): try self.check(elements, path, &steps)
        case .object(let fields): try self.check(fields, path, &steps)
        }
    }

    private func check(
        _ elements: [Value],
        _ path: String,
        _ steps: inout Int
    ) throws(FlagsError) {
        try self.count.check(Double(elements.count), path, .elementCount)
        switch self.items {
        case .anything: break
        case .nothing:
            guard elements.isEmpty else { throw Self.failure(path, .mayHaveNoElements) }
        case .schema(let schema):
            for index in elements.indices {
                try schema.check(elements[index], "\(path)/\(index)", &steps)
            }
        }
    }

    private func check(
        _ fields: [Value.Field],
        _ path: String,
        _ steps: inout Int
    ) throws(FlagsError) {
        try Self.step(&steps, self.required.count)
        for name in self.required where Self.find(name, fields.count, { fields[$0].name }) == nil {
            throw Self.failure(path, .lacksMember(TextRules.abridged(name)))
        }
        for field in fields {
            let place = "\(path)/\(field.name)"
            if let index = Self.find(
                field.name,
                self.properties.count,
                { self.properties[$0].name }
            ) {
                try self.properties[index].schema.check(field.value, place, &steps)
                continue
            }
            switch self.additional {
            case .anything: break
            case .nothing:
                throw Self.failure(path, .hasExtraMember(TextRules.abridged(field.name)))
            case .schema(let schema): try schema.check(field.value, place, &steps)
            }
        }
    }

    /// Where `name` is among `count` sorted names.
    private static func find(_ name: String, _ count: Int, _ names: (Int) -> String) -> Int? {
        var low = 0
        var high = count
        while low < high {
            let middle = (low + high) / 2
            let candidate = names(middle)
            if candidate == name { return middle }
            if candidate < name { low = middle + 1 } else { high = middle }
        }
        return nil
    }

    private static func step(_ steps: inout Int, _ count: Int) throws(FlagsError) {
        steps += count
        guard steps <= FlagsLimits.schemaStepsMax else {
            throw FlagsError(.limitExceeded, .tooManySchemaSteps(FlagsLimits.schemaStepsMax))
        }
    }

    fileprivate static func failure(_ path: String, _ message: Phrase) -> FlagsError {
        FlagsError(
            .invalidSchema,
            path.isEmpty ? .theValue(message) : .subjectAndPredicate(path, message)
        )
    }
}

extension JSONSchema.Kind {
    fileprivate func has(_ value: Value) -> Bool {
        switch (self, value) {
        case (.object, .object), (.array, .array), (.string, .string), (.number, .number),
            (.boolean, .bool), (.null, .null):
            true
        case (.integer, .number(let number)):
            Value.isWhole(number)
        default:
            false
        }
    }
}

extension JSONSchema.Bounds {
    fileprivate func check(
        _ number: Double,
        _ path: String,
        _ what: @autoclosure () -> Phrase
    ) throws(FlagsError) {
        if let min = self.min, number < min {
            throw JSONSchema.failure(path, .isTooSmall(what(), number, min))
        }
        if let max = self.max, number > max {
            throw JSONSchema.failure(path, .isTooGreat(what(), number, max))
        }
    }
}
