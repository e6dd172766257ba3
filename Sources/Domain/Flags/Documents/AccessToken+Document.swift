extension AccessToken {
    /// The document without the hash of the secret: for history, dry runs and people.
    public var publicDocument: Value {
        var shown = self
        shown.sha256 = ""
        return shown.document
    }
}
