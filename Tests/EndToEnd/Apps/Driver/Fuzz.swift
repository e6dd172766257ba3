import Foundation

@testable import BanderaApp

private let stream = #"""
    event: values
    data: {"revision":7,"snapshot":true,"partial":true,"flags":[{"key":"a","value":{"ñ":[1e18,-2.5,null,"\ud83d\ude00"]},"reason":"SPLIT"}]}

    : comment
    id: 7-ab
    event: values
    data: {"revision":7,"snapshot":false,"partial":false,
    data: "flags":[{"key":"b","value":9223372036854775807,"variant":"on","reason":"DEFAULT"}]}


    """#

/// Damages a stream, and checks that the result does not depend on how its bytes arrive.
func fuzz(seed: UInt64) {
    var state = seed
    func random(_ bound: Int) -> Int {
        state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
        return Int(state >> 33) % bound
    }
    var bytes = Array(stream.utf8)
    if random(2) == 0 { bytes = bytes.flatMap { $0 == 10 ? [13, 10] : [$0] } }
    let damages = random(4)
    for _ in 0..<damages {
        let index = random(bytes.count)
        switch random(3) {
        case 0: bytes[index] = UInt8(random(256))
        case 1: bytes.remove(at: index)
        default:
            bytes.insert(contentsOf: bytes[random(bytes.count)...].prefix(random(9)), at: index)
        }
    }
    func read(by size: Int) -> (EventReader.Revision?, AppFlagsError?) {
        var reader = EventReader()
        do {
            for start in stride(from: 0, to: bytes.count, by: size) {
                try reader.read(Data(bytes[start...].prefix(size)))
            }
            return (reader.output, nil)
        } catch {
            return (reader.output, error)
        }
    }
    let whole = read(by: bytes.count)
    precondition(whole == read(by: 1 + random(40)), "seed \(seed)")
    precondition(damages > 0 || whole.0?.values.flags.count == 2, "seed \(seed)")
}
