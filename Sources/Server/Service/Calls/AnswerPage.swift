package import BanderaWire

/// As much of a list as one answer holds: at least one element, and no more bytes than the caller
/// takes.
///
/// The caller asks for what comes after the last one until there is no more.
package struct AnswerPage<Element> {
    /// From the first on.
    package let elements: [Element]
    /// Whether there are more after the last.
    package let hasMore: Bool

    /// - Parameters:
    ///   - limit: how many elements the caller asks for; 0 for as many as fit.
    ///   - message: an answer with one element, by which its bytes are measured.
    package init(
        _ all: some Sequence<Element>,
        for context: ServiceContext,
        limit: UInt32,
        measuredAs message: (Element) -> some WireMessage
    ) {
        self.init(all, limit: limit, bytesMax: context.pageBytesMax, measuredAs: message)
    }

    /// - Parameters:
    ///   - limit: how many elements the caller asks for; 0 for as many as fit.
    ///   - bytesMax: how many bytes the elements may have together.
    ///   - message: an answer with one element, by which its bytes are measured.
    package init(
        _ all: some Sequence<Element>,
        limit: UInt32 = 0,
        bytesMax: Int,
        measuredAs message: (Element) -> some WireMessage
    ) {
        self.init(all, countMax: ServiceLimits.count(limit), bytesMax: bytesMax) {
            message($0).encode().count
        }
    }

    /// Reads at most one element beyond the page.
    ///
    /// - Parameters:
    ///   - countMax: how many elements there may be.
    ///   - bytesMax: how many bytes they may have together.
    ///   - size: how many bytes an element has at most.
    package init(
        _ all: some Sequence<Element>,
        countMax: Int,
        bytesMax: Int = ServiceLimits.pageBytesMax,
        size: (Element) -> Int
    ) {
        var elements = [Element]()
        var bytes = 0
        var hasMore = false
        for element in all {
            bytes += size(element)
            hasMore = elements.count >= countMax || !elements.isEmpty && bytes > bytesMax
            if hasMore { break }
            elements.append(element)
        }
        self.elements = elements
        self.hasMore = hasMore
    }
}

extension ServiceContext {
    /// How many bytes a part of a list may have.
    package var pageBytesMax: Int { min(self.answerBytesMax, ServiceLimits.pageBytesMax) }
}
