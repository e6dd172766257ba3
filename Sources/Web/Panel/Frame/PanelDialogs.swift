internal import Markup

/// The dialogs that every page has.
struct PanelDialogs: PanelView {
    let context: PanelContext

    var html: HTML {
        let unanswered = self.say(
            "The node did not answer. Your input is kept: check the connection and try again.",
            "El nodo no respondió. Tus datos se conservan: revisa la conexión e inténtalo de nuevo."
        )
        let signedOut = self.say(
            "Your session has ended. Sign in again in another tab to keep your input.",
            "Tu sesión terminó. Vuelve a entrar en otra pestaña para conservar tus datos."
        )
        let slow = self.say(
            "Not confirmed yet: waiting for the node to answer.",
            "Aún sin confirmar: esperando la respuesta del nodo."
        )
        let tooLarge = self.say("The form is larger than 3 MB.", "El formulario supera los 3 MB.")
        return """
            <div class="said" role="status" id="said" data-unanswered="\(unanswered)" \
            data-signed-out="\(signedOut)" data-slow="\(slow)" data-too-large="\(tooLarge)"></div>
            <dialog id="review" class="broad" aria-labelledby="review-title"></dialog>
            \(self.palette)
            \(self.keys)
            \(SuggestionRoute(context: self.context).list)
            \(EmergencyRollbackAction(context: self.context).dialog)
            """
    }

    private var palette: HTML {
        let hint = self.say("Flag, company, page or command", "Flag, empresa, página o comando")
        return """
            <dialog id="palette" class="palette" aria-label="\(self.say("Search or do", "Buscar o hacer"))">
            <form action="\(self.link(.search))"><label>\(icon: .search)<span class="sr">\(hint)</span>\
            <input name="q" autocomplete="off" placeholder="\(hint)"></label></form>
            <div class="found"></div></dialog>
            """
    }

    private var keys: HTML {
        let close = self.say("Close", "Cerrar")
        let keys = [
            (self.say("Search or do", "Buscar o hacer"), "Ctrl K"),
            (self.say("Search this list", "Buscar en esta lista"), "/"),
            (
                self.say(
                    "Go to flags; likewise O, R, P, S, A, C",
                    "Ir a flags; también O, R, P, S, A, C"
                ), "G F"
            ),
            (self.say("Select the row", "Seleccionar la fila"), "X"),
            (self.say("This list", "Esta lista"), "?"), (close, "Esc"),
        ]
        return """
            <dialog id="keys" aria-labelledby="keys-title">
            <h2 id="keys-title">\(self.say("Keyboard shortcuts", "Atajos de teclado"))</h2>
            <dl class="facts wide">\(each: keys, { "<div><dt>\($0.0)</dt><dd><kbd>\($0.1)</kbd></dd></div>" })</dl>
            <form method="dialog" class="acts"><button class="button">\(close)</button></form></dialog>
            """
    }
}
