extension Flag {
    /// The same without who owns, made and changed it: for applications, whose users may read it.
    package var withoutNames: Flag {
        var flag = self
        (flag.labels.owner, flag.createdBy, flag.updatedBy) = ("", "", "")
        return flag
    }
}

extension Segment {
    /// The same without who made and changed it.
    package var withoutNames: Segment {
        var segment = self
        (segment.createdBy, segment.updatedBy) = ("", "")
        return segment
    }
}
