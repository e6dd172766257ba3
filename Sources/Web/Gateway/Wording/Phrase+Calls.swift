internal import Flags

/// Calls that the cluster does not answer.
extension Phrase {
    static let clusterTimedOut = Phrase(
        en: "the cluster has not answered in time",
        es: "el clúster no respondió a tiempo"
    )
}
