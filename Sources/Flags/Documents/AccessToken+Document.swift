extension AccessToken {
    /// The document without the hash of the secret: for history, dry runs and people.
    public var publicDocument: Value { self.withoutHash.document }

    /// The token as clients see it: the hash of its secret is the key of its tickets.
    package var withoutHash: AccessToken {
        var shown = self
        shown.sha256 = ""
        return shown
    }
}
