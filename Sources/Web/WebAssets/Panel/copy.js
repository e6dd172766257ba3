// Copies the secret of a new token. Where the browser forbids that, the secret stays selected.
import { on } from './dom.js'

on('click', '[data-copied]', (button) => {
  const secret = button.previousElementSibling
  if (!secret) return
  getSelection()?.selectAllChildren(secret)
  navigator.clipboard?.writeText(secret.textContent ?? '').then(
    () => button.lastChild?.replaceWith(button.dataset.copied ?? ''),
    () => {},
  )
})
