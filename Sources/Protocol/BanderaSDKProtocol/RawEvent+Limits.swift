package import Flags

extension RawEvent {
    /// The bytes of a name, a user or a field of a context; the rest is cut off.
    package static let textBytesMax = 1_024
    /// The equal events that one row stands for.
    package static let countMax = UInt64(UInt32.max)
    /// The bytes of metadata as JSON, and its levels.
    package static let metadataBytesMax = 4_096
    static let metadataDepthMax = 8

    /// The event with texts and a count that all stores can hold.
    package var bounded: RawEvent {
        var event = self
        func bound(_ text: inout String) { if !text.isStorable { text = text.storable } }
        event.count = min(self.count, Self.countMax)
        bound(&event.name)
        bound(&event.flag)
        bound(&event.variation)
        bound(&event.user)
        bound(&event.company)
        bound(&event.plan)
        bound(&event.role)
        bound(&event.region)
        return event
    }

    /// About the bytes of the numbers of an event, and of its index.
    package static let fixedBytes = 72

    /// About the bytes that it takes without its metadata.
    package var size: Int {
        Self.fixedBytes + self.name.utf8.count + self.flag.utf8.count + self.variation.utf8.count
            + self.user.utf8.count
            + self.company.utf8.count + self.plan.utf8.count + self.role.utf8.count
            + self.region.utf8.count
    }
}

extension String {
    fileprivate var isStorable: Bool {
        let bytes = self.utf8.span
        guard bytes.count <= RawEvent.textBytesMax else { return false }
        for index in bytes.indices where bytes[index] == 0 { return false }
        return true
    }

    /// The text as all stores can hold it: bounded, and without the NUL that PostgreSQL refuses.
    package var storable: String {
        guard !self.isStorable else { return self }
        var (text, bytes) = (UnicodeScalarView(), 0)
        for scalar in self.unicodeScalars.lazy.map({ $0 == "\0" ? "\u{FFFD}" : $0 }) {
            bytes += scalar.utf8.count
            guard bytes <= RawEvent.textBytesMax else { break }
            text.append(scalar)
        }
        return String(text)
    }
}

extension Value {
    /// Whether it is an object within the limits of metadata.
    package var isValidMetadata: Bool {
        var json = JSONWriter()
        return self.writeMetadata(to: &json)
    }

    /// Replaces the text of a writer by its JSON; false if it is not valid metadata.
    package func writeMetadata(to json: inout JSONWriter) -> Bool {
        guard case .object = self, self.fits(depth: RawEvent.metadataDepthMax) else { return false }
        json.removeAll()
        json.value(self)
        return json.count <= RawEvent.metadataBytesMax
    }

    fileprivate func fits(depth: Int) -> Bool {
        switch self {
        case .object(let fields): depth > 0 && fields.allSatisfy { $0.value.fits(depth: depth - 1) }
        case .array(let values): depth > 0 && values.allSatisfy { $0.fits(depth: depth - 1) }
        case .number(let number): number.isFinite
        case .null, .bool, .string: true
        }
    }
}

extension RawEvent {
    /// An event of a context.
    package init(
        _ name: String,
        _ total: EventTotal,
        at time: Timestamp,
        of context: EvaluationContext
    ) {
        self.init(
            id: "",
            time: time,
            name: name,
            flag: "",
            variation: "",
            revision: .zero,
            phase: .zero,
            user: context.targetingKey,
            company: context.company,
            plan: context.plan,
            role: context.role,
            region: context.region,
            count: 0,
            value: 0
        )
        self.total = total
    }

    /// The count and the value, in the thousandths that are stored.
    package var total: EventTotal {
        get { EventTotal(count: self.count, sum: EventTotal(value: self.value)?.sum ?? 0) }
        set {
            (self.count, self.value) = (
                newValue.count, Double(newValue.sum) / Double(EventTotal.scale)
            )
        }
    }
}
