internal import Flags
internal import Glibc
internal import Raft

/// The customers of a simulated product, whose sizes follow Zipf's law.
///
/// Companies differ in their errors and their latency without any feature, and users in their activity.
struct Product {
    struct User {
        let context: EvaluationContext
        /// That of the company by its users, from 1.
        let rank: Int
        /// Requests per minute.
        let activity: Double
        let errorRate: Double
        /// The median, in milliseconds.
        let latency: Double
    }

    /// The mean requests of a user per minute, without bots.
    static let activity = 0.25

    private(set) var users: [User] = []
    /// The activity of the users up to each one.
    private var activities: [Double] = []

    /// 40, 400 and 4,000 companies have about 300, 1,500 and 8,000 users.
    init(companies: Int, _ random: inout SplitMix64) {
        let largest = 70 * pow(Double(companies) / 40, 0.5)
        for rank in 1...companies {
            let plan =
                20 * rank <= companies ? "ENTERPRISE" : 4 * rank <= companies ? "PRO" : "FREE"
            let (region, distance) = [("MX", 1), ("CO", 1.1), ("MX", 1), ("CL", 1.3), ("AR", 1.4)][
                rank % 5
            ]
            let errorRate = 0.004 * random.logNormal(0.6)
            let latency = 120 * distance * random.logNormal(0.3)
            for _ in 0..<max(1, Int((largest / Double(rank)).rounded())) {
                let isBot = random.uniform() < 0.005
                let activity = Self.activity * (isBot ? 30 : random.logNormal(1) / exp(0.5))
                let context = EvaluationContext(
                    targetingKey: "u\(self.users.count)",
                    company: "c\(rank)",
                    plan: plan,
                    region: region
                )
                self.users.append(
                    User(
                        context: context,
                        rank: rank,
                        activity: activity,
                        errorRate: errorRate,
                        latency: latency
                    )
                )
                self.activities.append(activity + (self.activities.last ?? 0))
            }
        }
    }

    var requestsPerMinute: Double { self.activities.last ?? 0 }

    /// The user of a request.
    func user(_ random: inout SplitMix64) -> User {
        let point = random.uniform() * self.requestsPerMinute
        return self.users[self.activities.partitioningIndex { $0 >= point }]
    }
}

extension SplitMix64 {
    /// A positive number with the median 1, whose logarithm has this standard deviation.
    mutating func logNormal(_ sigma: Double) -> Double {
        exp(sigma * sqrt(-2 * log(1 - self.uniform())) * cos(2 * .pi * self.uniform()))
    }
}
