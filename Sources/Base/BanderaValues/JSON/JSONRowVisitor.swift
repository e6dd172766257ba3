/// Takes the objects of a long array member by member, in the order of the text.
package protocol JSONRowVisitor {
    /// Announces a member; one call of `take` follows.
    mutating func begin(member name: Span<UInt8>)
    /// Takes a string of printable ASCII.
    mutating func take(plain text: Span<UInt8>)
    /// Takes any value.
    mutating func take(_ value: Value)
    /// Ends an element; one that is no object has no members.
    mutating func endRow()
}
