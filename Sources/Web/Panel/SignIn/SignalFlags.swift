internal import Markup

extension SignInPage {
    /// The word Bandera in maritime signal flags.
    static let signalFlags: HTML = """
        <ol>
        <li><svg viewBox="0 0 40 30" aria-hidden="true"><path class="r" d="M0 0h40L31 15l9 15H0z"/></svg><span>B</span></li>
        <li><svg viewBox="0 0 40 30" aria-hidden="true"><path class="w" d="M0 0h20v30H0z"/><path class="b" d="M20 0h20L31 15l9 15H20z"/></svg><span>A</span></li>
        <li><svg viewBox="0 0 40 30" aria-hidden="true"><path class="w" d="M0 0h40v30H0z"/><path class="b" d="M0 0h10v7.5H0zM20 0h10v7.5H20zM10 7.5h10V15H10zM30 7.5h10V15H30zM0 15h10v7.5H0zM20 15h10v7.5H20zM10 22.5h10V30H10zM30 22.5h10V30H30z"/></svg><span>N</span></li>
        <li><svg viewBox="0 0 40 30" aria-hidden="true"><path class="y" d="M0 0h40v30H0z"/><path class="b" d="M0 7.5h40v15H0z"/></svg><span>D</span></li>
        <li><svg viewBox="0 0 40 30" aria-hidden="true"><path class="b" d="M0 0h40v15H0z"/><path class="r" d="M0 15h40v15H0z"/></svg><span>E</span></li>
        <li><svg viewBox="0 0 40 30" aria-hidden="true"><path class="r" d="M0 0h40v30H0z"/><path class="y" d="M16 0h8v30h-8zM0 11h40v8H0z"/></svg><span>R</span></li>
        <li><svg viewBox="0 0 40 30" aria-hidden="true"><path class="w" d="M0 0h20v30H0z"/><path class="b" d="M20 0h20L31 15l9 15H20z"/></svg><span>A</span></li>
        </ol>

        """
}
