internal import FlagStore
internal import Flags

extension FlagImpact {
    /// The values that one sentence names.
    private static let valuesMax = 3

    /// The sentences about its losses, gains and other changes.
    ///
    /// - Parameters:
    ///   - cause: the edited object, if the flag only depends on it.
    ///   - when: adds the moment to a sentence.
    func notes(
        through cause: Phrase?,
        when: (Phrase, ChangeImpact.Note.Kind) -> Phrase = { text, _ in text }
    ) -> [ChangeImpact.Note] {
        let parts: [(ChangeImpact.Note.Kind, Phrase?)] = [
            (.loss, self.lossText), (.gain, self.gainText), (.change, self.changeText),
        ]
        return parts.compactMap { kind, text in
            guard var text = text.map({ when($0, kind) }) else { return nil }
            if let from = self.from { text = .fromDate(text, from.rfc3339) }
            if let until = self.until { text = .untilDate(text, until.rfc3339) }
            if let cause { text = .throughDependency(text, cause) }
            return ChangeImpact.Note(kind: kind, flag: self.flag.rawValue, text: text)
        }
    }

    private var lossText: Phrase? {
        guard self.loss != .nobody else { return nil }
        let loss = self.loss.users.map { Phrase.usersLose($0, self.flag) }
        let text = self.naming(self.values.loss, .andGetValue, in: loss ?? .usersMayLose(self.flag))
        switch self.reach?.kept {
        case .nobody where self.loss != .percentage(.all) && self.gain == .nobody:
            return .nobodyKeeps(text)
        case .percentage(let part): return .shareKeeps(text, part)
        default: return self.loss == .some ? self.sizing(text, if: >) : text
        }
    }

    /// Names the result, because readers take "20 % of users get the flag" for that.
    private var gainText: Phrase? {
        guard self.gain != .nobody else { return nil }
        guard self.gain != .possibly else {
            return self.naming(self.values.gain, .withValue, in: .usersMayGain(self.flag))
        }
        let result = self.reach?.after ?? (self.gain == .percentage(.all) ? self.gain : .some)
        let text = self.naming(
            self.values.gain,
            .withValue,
            in: .usersGain(result.users ?? .someUsers, self.flag)
        )
        switch (self.reach?.before, result) {
        case (.percentage(let part), _): return .shareBefore(text, part)
        case (UserShare.some?, .percentage), (.possibly, .percentage): return .someBefore(text)
        default: return result == .some ? self.sizing(text, if: <) : text
        }
    }

    /// Adds the move of the rollout to a sentence that has no figure, because other targeting decides too.
    private func sizing(
        _ text: Phrase,
        if explains: (RolloutPercentage, RolloutPercentage) -> Bool
    ) -> Phrase {
        guard let old = self.rollouts.first, let new = self.rollouts.last, explains(old, new) else {
            return text
        }
        return .rolloutMoves(text, old, new)
    }

    private var changeText: Phrase? {
        guard self.change != .nobody else { return nil }
        if self.values.change?.isEmpty == true, let users = self.change.users {
            return .usersGetCodeDefault(users, self.flag)
        }
        let text = self.change.users.map { Phrase.usersGetOtherValue($0, self.flag) }
        return self.naming(
            self.values.change,
            .namelyValue,
            in: text ?? .usersMayGetOtherValue(self.flag)
        )
    }

    private func naming(_ values: [Value]?, _ entry: Phrase, in text: Phrase) -> Phrase {
        guard let values, let first = values.first else { return text }
        let list = values.prefix(Self.valuesMax).dropFirst().reduce(Phrase.verbatim(first.excerpt))
        {
            .eitherOf($0, $1.excerpt)
        }
        return entry(text, values.count > Self.valuesMax ? Phrase.eitherOf(list, "…") : list)
    }
}

extension UserShare {
    /// The subject of a sentence; `nil` unless there certainly are such users.
    fileprivate var users: Phrase? {
        switch self {
        case .nobody, .possibly: nil
        case .some: .someUsers
        case .percentage(.all): .allUsers
        case .percentage(let part): .percentOfUsers(part)
        }
    }
}
