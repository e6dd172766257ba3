/// Names a part of a context: one of its fields, an attribute, or a path into an object.
///
/// Never copied: it is read where it lies.
struct AttributeReference: ~Copyable, Sendable {
    private enum Root: ~Copyable, Sendable {
        case targetingKey
        case company
        case plan
        case role
        case region
        case attribute(String)
        /// A path that cannot be read names nothing.
        case nothing
    }

    private let root: Root
    /// Names of members, from the outside in.
    private let members: [String]

    /// Reads a name such as `plan`, `seat` or `/device/os`, where `~1` stands for `/` and `~0` for
    /// `~` (RFC 6901).
    ///
    /// An empty name is the targeting key.
    init(_ name: String) {
        guard name.utf8.first == UInt8(ascii: "/") else {
            self.root = Self.root(named: name)
            self.members = []
            return
        }
        var parts: [String] = []
        let steps = name.utf8.dropFirst().split(
            separator: UInt8(ascii: "/"),
            omittingEmptySubsequences: false
        )
        for step in steps {
            guard let part = Self.unescaped(step) else {
                self.root = .nothing
                self.members = []
                return
            }
            parts.append(part)
        }
        let first = parts.removeFirst()
        self.root = first.isEmpty ? .nothing : Self.root(named: first)
        self.members = parts
    }

    /// What it names in `context`; `nil` for what is missing, empty or null.
    @inline(always) func value(in context: borrowing EvaluationContext) -> Value? {
        switch self.root {
        case .targetingKey: self.value(of: context.targetingKey)
        case .company: self.value(of: context.company)
        case .plan: self.value(of: context.plan)
        case .role: self.value(of: context.role)
        case .region: self.value(of: context.region)
        case .attribute(let name): self.value(at: context.attributes.position(of: name), context)
        case .nothing: nil
        }
    }

    /// Asks about a text or a number where it lies, without making a `Value`; `nil` if that does not tell.
    @inline(always) func verdict(
        in context: borrowing EvaluationContext,
        onText: (borrowing String) -> Verdict?,
        onNumber: (Double) -> Verdict?
    ) -> Verdict? {
        guard !self.isPath else { return nil }
        switch self.root {
        case .targetingKey: return context.targetingKey.isEmpty ? nil : onText(context.targetingKey)
        case .company: return context.company.isEmpty ? nil : onText(context.company)
        case .plan: return context.plan.isEmpty ? nil : onText(context.plan)
        case .role: return context.role.isEmpty ? nil : onText(context.role)
        case .region: return context.region.isEmpty ? nil : onText(context.region)
        case .attribute(let name):
            let fields = context.sorted.span
            guard fields.count <= FlagsLimits.membershipScanMax else { return nil }
            for index in fields.indices where fields[index].name.isSame(as: name) {
                switch fields[index].value {
                case .string(let text): return onText(text)
                case .number(let number): return onNumber(number)
                default: return nil
                }
            }
            return .undecided
        case .nothing: return nil
        }
    }

    @inline(always) private func value(of text: borrowing String) -> Value? {
        text.isEmpty || self.isPath ? nil : .string(copy text)
    }

    @inline(always)
    private func value(at position: Int?, _ context: borrowing EvaluationContext) -> Value? {
        guard let position else { return nil }
        let value = context.attributes[position].value
        if self.isPath { return self.value(within: value) }
        if case .null = value { return nil }
        return value
    }

    private var isPath: Bool { !self.members.isEmpty }

    private func value(within attribute: Value?) -> Value? {
        var found = attribute
        for index in self.members.indices {
            guard case .object(let fields) = found,
                let position = fields.position(of: self.members[index])
            else { return nil }
            found = fields[position].value
        }
        if case .null = found { return nil }
        return found
    }

    private static func root(named name: String) -> Root {
        switch name {
        case "": .targetingKey
        // The Kelvin sign is equivalent to K.
        case Flag.targetingKeyName where name.isSame(as: Flag.targetingKeyName): .targetingKey
        case "company": .company
        case "plan": .plan
        case "role": .role
        case "region": .region
        default: .attribute(name)
        }
    }

    private static func unescaped(_ step: Substring.UTF8View) -> String? {
        var bytes: [UInt8] = []
        var isEscaped = false
        for byte in step {
            switch (isEscaped, byte) {
            case (false, UInt8(ascii: "~")): isEscaped = true
            case (false, _): bytes.append(byte)
            case (true, UInt8(ascii: "0")):
                bytes.append(UInt8(ascii: "~"))
                isEscaped = false
            case (true, UInt8(ascii: "1")):
                bytes.append(UInt8(ascii: "/"))
                isEscaped = false
            case (true, _): return nil
            }
        }
        return isEscaped ? nil : String(decoding: bytes, as: UTF8.self)
    }
}

extension [Value.Field] {
    /// The value of the field named `name`, the fields being sorted by name.
    package func value(named name: String) -> Value? {
        self.search(name).map { self[$0].value }
    }

    /// The position of the field whose name has the bytes of `name`, the fields being sorted by name.
    @inline(always) func position(of name: String) -> Int? {
        let fields = self.span
        if fields.count <= FlagsLimits.membershipScanMax {
            for index in fields.indices where fields[index].name.isSame(as: name) { return index }
            return nil
        }
        guard let index = self.search(name), fields[index].name.isSame(as: name) else { return nil }
        return index
    }

    /// The position of the field whose name is canonically equivalent to `name`.
    private func search(_ name: String) -> Int? {
        var low = 0
        var high = self.count
        while low < high {
            let middle = (low + high) / 2
            let candidate = self[middle].name
            if candidate == name { return middle }
            if candidate < name { low = middle + 1 } else { high = middle }
        }
        return nil
    }
}
