// Starts the preview of an import when a file is chosen or dropped.
import { $, on } from './dom.js'

on('change', '.drop input', (/** @type {HTMLInputElement} */ input) => input.value && input.form?.requestSubmit())

on('change', '.importing [name=plans]', (/** @type {HTMLSelectElement} */ choice) => choice.form?.requestSubmit($('[name=_again]', choice.form)))

on('dragover drop', '.drop', (zone, /** @type {DragEvent} */ event) => {
  event.preventDefault()
  const input = zone.querySelector('input')
  if (event.type !== 'drop' || !input || event.dataTransfer?.files.length !== 1) return
  input.files = event.dataTransfer.files
  input.form?.requestSubmit()
})
