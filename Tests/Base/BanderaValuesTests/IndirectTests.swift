import BanderaValues
import Testing

@Suite struct IndirectTests {
    private struct Holder: Equatable {
        @Indirect var numbers = [1]
    }

    @Test func aCopyDoesNotSeeLaterChanges() {
        var holder = Holder()
        let copy = holder
        holder.numbers.append(2)
        #expect(copy.numbers == [1] && holder.numbers == [1, 2] && holder != copy)
        holder.numbers = [1]
        #expect(holder == copy)
    }

    @Test func anUnsharedValueChangesInPlace() {
        var holder = Holder()
        holder.numbers.reserveCapacity(10)
        let address = holder.numbers.withUnsafeBufferPointer(\.baseAddress)
        holder.numbers.append(2)
        #expect(holder.numbers.withUnsafeBufferPointer(\.baseAddress) == address)
    }
}
