#if canImport(SwiftUI)
public import SwiftUI

/// Shows its content while a flag is on, and its fallback otherwise.
///
/// It needs `AppFlags` in the environment, and shows nothing while they are loading.
public struct FeatureGate<Content: View, Fallback: View>: View {
    private struct Exposure: Equatable {
        let context: FlagContext
        let flag: Evaluation?
    }

    @Environment(AppFlags.self) private var flags
    private let key: String
    private let content: () -> Content
    private let fallback: () -> Fallback

    /// Creates a gate for a Boolean flag.
    public init(
        _ key: String,
        @ViewBuilder content: @escaping () -> Content,
        @ViewBuilder fallback: @escaping () -> Fallback = { EmptyView() }
    ) {
        self.key = key
        self.content = content
        self.fallback = fallback
    }

    /// The content or the fallback.
    public var body: some View {
        let values = self.flags.values
        let exposure = Exposure(context: self.flags.context, flag: values.flags[self.key])
        // An empty `Group` never appears, so users without the feature would not be counted.
        VStack {
            if values.resolve(self.key, default: false, isStale: false).value {
                self.content()
            } else if self.flags.status != .loading {
                self.fallback()
            }
        }
        .onChange(of: exposure, initial: true) {
            self.flags.countEvaluation(of: self.key)
            self.flags.track(.view, flag: self.key)
        }
    }
}
#endif
