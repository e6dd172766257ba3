internal import Markup

/// The icons of the page, drawn on a grid of 16.
enum DrillIcon: String, CaseIterable {
    case good, bad, warn, check

    /// The icon; what it means must stand beside it.
    var html: HTML {
        "<svg class=\"i\" aria-hidden=\"true\"><use href=\"#icon-\(self.rawValue)\"/></svg>"
    }

    /// All icons, for one place in the page.
    static var sprite: HTML {
        """
        <svg width="0" height="0" class="sprite" aria-hidden="true">\
        \(Self.allCases.map(\.symbol))</svg>
        """
    }

    private var symbol: HTML {
        "<symbol id=\"icon-\(self.rawValue)\" viewBox=\"0 0 16 16\">\(self.path)</symbol>"
    }

    private var path: HTML {
        switch self {
        case .good:
            """
            <path class="solid" d="M8 1a7 7 0 1 0 0 14A7 7 0 0 0 8 1zM4.1 8.2l1.1-1.1 1.9 1.9 \
            3.6-3.9 1.2 1-4.8 5.1z"/>
            """
        case .bad:
            """
            <path class="solid" d="M5 1h6l4 4v6l-4 4H5l-4-4V5zM7.15 4v5h1.7V4zM7.15 10.3V12h1.7\
            v-1.7z"/>
            """
        case .warn:
            """
            <path class="solid" d="M8 1.2 15.5 14.5H.5zM7.15 5.8v4.2h1.7V5.8zM7.15 11.2v1.7h1.7\
            v-1.7z"/>
            """
        case .check: "<path d=\"M3 8.5 6.3 12 13 4.5\"/>"
        }
    }
}
