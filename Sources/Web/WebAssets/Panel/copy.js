// Secrets and programs to copy, and the arrival of a new token's first evaluation.
import { $, on, parse } from './dom.js'

// Dialogs are not updated with their page, so this element follows a page of its own.
customElements.define('live-arrival', class extends HTMLElement {
  connectedCallback() {
    this.source = new EventSource(this.dataset.source ?? '')
    this.source.addEventListener('update', ({ data }) => {
      const arrived = $('#arrival .active', parse(JSON.parse(data).html ?? ''))
      if (!arrived) return
      this.replaceChildren(arrived)
      this.source?.close()
    })
  }

  disconnectedCallback() {
    this.source?.close()
  }
})

// Where the browser forbids copying, the text stays selected.
on('click', '[data-copied]', (button) => {
  const secret = button.previousElementSibling
  if (!secret) return
  getSelection()?.selectAllChildren(secret)
  navigator.clipboard?.writeText(secret.textContent ?? '').then(
    () => button.lastChild?.replaceWith(button.dataset.copied ?? ''),
    () => {},
  )
})
