import Testing

// Without this file, SwiftPM indexes all tests to find those of XCTest, of which there are none.
await Testing.__swiftPMEntryPoint() as Never
