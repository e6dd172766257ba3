extension String {
    /// Whether two names denote the same region of nodes; case does not matter.
    package func isSameRegion(as other: String) -> Bool {
        self == other || self.lowercased() == other.lowercased()
    }
}

extension [RegionMapping] {
    /// The region whose nodes serve the clients of `region`: itself, unless it is mapped to another.
    package func region(serving region: String) -> String {
        self.first { $0.region.isSameRegion(as: region) }?.servedBy ?? region
    }
}
