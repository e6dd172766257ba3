/// A brand colour, and the contrast of the colours that `panel.css` derives from it.
struct BrandColour {
    /// The `--brand` of `panel.css`.
    static let standard = "#1d4ea6"

    /// `#rrggbb` in lower case.
    let text: String
    /// Linear sRGB.
    private let channels: SIMD3<Double>

    /// Reads `#rrggbb` or `#rgb`; the `#` is optional.
    init?(_ typed: String) {
        var digits = (typed.hasPrefix("#") ? String(typed.dropFirst()) : typed).lowercased()
        if digits.utf8.count == 3 { digits = String(digits.flatMap { [$0, $0] }) }
        guard digits.utf8.count == 6, digits.allSatisfy(\.isHexDigit),
            let value = UInt32(digits, radix: 16)
        else { return nil }
        self.text = "#" + digits
        self.channels = Self.linear(value)
    }

    /// The WCAG ratios of white on a button, and of links in the light and the dark theme.
    var contrasts: [Double] {
        let (white, dark) = (Self.linear(0xFFFFFF), Self.linear(0x121418))
        return [
            Self.contrast(white, self.bounded(lightness: 0...0.49, chroma: 0.18)),
            Self.contrast(white, self.bounded(lightness: 0...0.46, chroma: 0.18)),
            Self.contrast(self.bounded(lightness: 0.79...1, chroma: 0.11), dark),
        ]
    }

    /// The colour within bounds in OKLCH, clipped to sRGB.
    private func bounded(lightness: ClosedRange<Double>, chroma: Double) -> SIMD3<Double> {
        let cones = Self.product(Self.rgbToCones, self.channels)
        var lab = Self.product(
            Self.conesToLab,
            SIMD3(cones.indices.map { Self.root(cones[$0], 3) })
        )
        let scale = chroma / max(chroma, (lab.y * lab.y + lab.z * lab.z).squareRoot())
        lab = SIMD3(
            min(max(lab.x, lightness.lowerBound), lightness.upperBound),
            lab.y * scale,
            lab.z * scale
        )
        let roots = Self.product(Self.labToCones, lab)
        return Self.product(Self.conesToRGB, roots * roots * roots).clamped(
            lowerBound: .zero,
            upperBound: .one
        )
    }

    private static func contrast(_ lighter: SIMD3<Double>, _ darker: SIMD3<Double>) -> Double {
        let weights = SIMD3<Double>(0.2126, 0.7152, 0.0722)
        let (high, low) = ((lighter * weights).sum(), (darker * weights).sum())
        return (high + 0.05) / (low + 0.05)
    }

    private static func linear(_ rgb: UInt32) -> SIMD3<Double> {
        let channels = [rgb >> 16, rgb >> 8, rgb].map { bits -> Double in
            let value = Double(bits & 255) / 255
            let base = (value + 0.055) / 1.055
            // The power 2.4.
            return value <= 0.04045 ? value / 12.92 : base * base * self.root(base * base, 5)
        }
        return SIMD3(channels)
    }

    /// A root of a number from 0 to 1 by Newton's method; this target has no math library.
    private static func root(_ number: Double, _ degree: Int) -> Double {
        (0..<32).reduce(1) { (guess: Double, _) in
            let power = repeatElement(guess, count: degree - 1).reduce(1, *)
            return guess - (guess - number / power) / Double(degree)
        }
    }

    private static func product(_ rows: [SIMD3<Double>], _ vector: SIMD3<Double>) -> SIMD3<Double> {
        SIMD3(rows.map { ($0 * vector).sum() })
    }

    // The matrices of the Oklab colour space.
    private static let rgbToCones: [SIMD3<Double>] = [
        [0.412221, 0.536333, 0.051446], [0.211903, 0.680700, 0.107397],
        [0.088302, 0.281719, 0.629979],
    ]
    private static let conesToLab: [SIMD3<Double>] = [
        [0.210454, 0.793618, -0.004072], [1.977998, -2.428592, 0.450594],
        [0.025904, 0.782772, -0.808676],
    ]
    private static let labToCones: [SIMD3<Double>] = [
        [1, 0.396338, 0.215804], [1, -0.105561, -0.063854], [1, -0.089484, -1.291486],
    ]
    private static let conesToRGB: [SIMD3<Double>] = [
        [4.076742, -3.307712, 0.230970], [-1.268438, 2.609757, -0.341319],
        [-0.004196, -0.703419, 1.707615],
    ]
}
