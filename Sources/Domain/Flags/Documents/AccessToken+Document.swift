extension AccessToken {
    /// The token's document without the secret's hash, for history, dry runs and display.
    public var publicDocument: Value {
        var shown = self
        shown.sha256 = ""
        return shown.document
    }
}
