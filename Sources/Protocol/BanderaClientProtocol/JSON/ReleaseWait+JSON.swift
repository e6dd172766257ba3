internal import BanderaReleases
package import Flags

extension ReleaseWaitResponse: JSONAnswer {
    package func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("outcome", self.outcome.rawValue)
        json.member("id", self.id.rawValue)
        json.member("summary", self.summary)
        if let release = self.release { json.member("release", release.document) }
        json.endObject()
    }
}
