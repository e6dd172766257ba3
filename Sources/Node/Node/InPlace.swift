/// Asks a large value something where it lies.
///
/// To call another module's getter on a property of a class, the compiler first copies the whole value.
/// For a replica or a watch hub, that retains about a hundred objects.
@inline(__always) package func inPlace<Value, Answer>(
    _ value: inout Value,
    _ ask: (borrowing Value) -> Answer
) -> Answer { ask(value) }
