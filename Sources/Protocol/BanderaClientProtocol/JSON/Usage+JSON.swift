package import Flags

extension UsageQueryResponse: JSONAnswer {
    package func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("revision", self.revision.rawValue)
        json.member("cut", self.isCut)
        if self.mayBeInOthers { json.member("may_be_in_others", true) }
        if self.hasExpired { json.member("expired", true) }
        json.members("rows", self.rows) { row, json in
            json.beginObject()
            json.name("start")
            json.time(row.start)
            json.member("flag", row.flag.rawValue)
            json.member("variation", row.variation)
            json.member("dimension", row.dimension.rawValue)
            json.member("value", row.value)
            json.member("counts", row.counts.document)
            json.endObject()
        }
        json.endObject()
    }
}
