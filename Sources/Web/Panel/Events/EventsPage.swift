internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Gateway
internal import Markup

/// The raw events of an environment, newest first; the first page of the last day is a live tail.
struct EventsPage: PanelPage {
    let context: PanelContext
    private let frame: EventsFrame
    private var page: RawEventsResponse?
    /// Replaces the list if the environment withholds it; breakdowns and metrics stay in reach.
    private var refusal: HTML = ""

    init(_ context: PanelContext) async throws {
        self.context = context
        self.frame = try await EventsFrame(context)
        guard self.frame.isKeeping else { return }
        do {
            self.page = try await context.ask(self.frame.request)
        } catch {
            guard error.code == .permissionDenied else { throw error }
            self.refusal = .notice(.warn, self.clusterMessage(error.phrase))
        }
    }

    static func isLive(_ context: PanelContext) -> Bool {
        context.parameter("after").isEmpty && ["", "1h"].contains(context.parameter("period"))
    }

    var contents: HTML {
        guard let page = self.page else { return self.frame.html(self.refusal) }
        let fields = [
            ("user", self.say("User", "Usuario")), ("company", self.say("Company", "Empresa")),
            ("flag", "Flag"),
            ("name", self.say("Event, such as error", "Evento, como error")),
        ]
        return self.frame.html(
            """
            <form class="filters" id="filters" role="search" data-filter>\(each: fields, self.frame.input)
            \(self.frame.periodFilter)\(self.filterButton)</form>
            \(self.frame.notices(page.gaps))
            \(page.events.isEmpty ? self.noMatch(self.say("No events match", "Ningún evento coincide")) : self.list(page))
            """
        )
    }

    private func list(_ page: RawEventsResponse) -> HTML {
        let headings = [
            self.say("Time", "Hora"), self.say("Event", "Evento"), "Flag",
            self.say("Variation", "Variación"), self.say("User", "Usuario"),
            self.say("Company", "Empresa"), "Plan", self.say("Count", "Conteo"),
            self.say("Value", "Valor"), self.say("Metadata", "Metadatos"),
        ]
        let table: HTML = """
            <table id="events"><thead><tr>\(each: headings, { "<th scope=\"col\">\($0)</th>" })</tr></thead><tbody>\(each: page.events, self.row)</tbody></table>
            """
        let older: HTML =
            "<a class=\"button\" href=\"\(self.link(changing: ["after": page.next]))\">\(self.say("Older events", "Eventos anteriores"))</a>"
        return """
            \(HTML.scrolling(self.title, table))<p class="acts">\(if: page.hasMore, older)\(self.csvLink("csv"))
            <a class="csv" href="\(self.link(changing: ["download": "jsonl"]))" download>\(icon: .fall) \(self.say("Download JSON Lines", "Descargar JSON Lines"))</a></p>
            """
    }

    private func row(_ event: RawEvent) -> HTML {
        func filter(_ name: String, _ value: String) -> HTML {
            "<td>\(if: !value.isEmpty, "<a href=\"\(self.link(changing: [name: value, "after": ""]))\">\(value)</a>")</td>"
        }
        let seconds = String(event.time.rfc3339.dropFirst(16).prefix(3))
        return """
            <tr id="event-\(event.id)"><td class="num">\(self.format.time(event.time))\(seconds)</td>\(filter("name", event.name))\(filter("flag", event.flag))\
            <td>\(event.variation)</td>\(filter("user", event.user))\(filter("company", event.company))<td>\(event.plan)</td>\
            <td class="num">\(self.format.whole(event.count))</td><td class="num">\(if: event.value != 0, "\(self.format.decimal(event.value, digits: 3))")</td>\
            <td>\(if: event.metadata != .object([]), "<code>\(event.metadata?.json ?? "")</code>")</td></tr>
            """
    }

    /// All matching events; the name of the file says if some may be missing.
    func download(_ name: String) async throws -> WebResponse? {
        guard ["csv", "jsonl"].contains(name) else { return nil }
        let filter = self.frame.request
        var request = ExportEventsRequest(
            environment: filter.environment,
            from: filter.from,
            flag: filter.flag,
            name: filter.name,
            user: filter.user,
            company: filter.company,
            format: name
        )
        var (bytes, gaps) = ([UInt8](), EventGaps.none)
        repeat {
            let part = try await self.context.ask(request)
            bytes += part.content.utf8
            if part.gaps != .none { gaps = part.gaps }
            guard bytes.count <= PanelLimits.auditExportBytesMax else {
                throw self.exportTooLarge(command: self.suggesting("events export"))
            }
            request.after = part.next
        } while !request.after.isEmpty
        var response = WebResponse.download(
            "events\(gaps == .none ? "" : "-incomplete").\(name)",
            type: request.mediaType,
            bytes
        )
        if let text = gaps.header { response.headers.append(("bandera-gaps", text)) }
        return response
    }
}
