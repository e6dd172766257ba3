package import Flags

/// A request that is answered with one JSON document, which is the same whoever asks.
///
/// Most answers write it themselves, as the contract says. An answer that leaves out what the request
/// says has a document of its own, with that.
package protocol JSONRequest: MethodRequest {
    /// What writes the document.
    associatedtype Document: JSONAnswer = Answer

    /// The document of an answer to this request.
    func document(of answer: Answer) -> Document
}

extension JSONRequest where Document == Answer {
    package func document(of answer: Answer) -> Answer { answer }
}
