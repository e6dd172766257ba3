// Starts the preview of an import when a file is chosen or dropped.
import { $, on } from './dom.js'

/**
 * A new segment is named after its file, unless it has a name.
 * @param {HTMLInputElement} input
 */
function preview({ form, files }) {
  if (!form || !files?.length) return
  const key = $('[name=key][required]', form)
  const name = files[0]?.name.replace(/\.\w+$/, '') ?? ''
  if (key instanceof HTMLInputElement && !key.value) key.value = name.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase().replace(/[^a-z0-9]+/g, '_').replace(/^_|_$/g, '')
  // The action comes after the file.
  if (!$('[name=mode]', form)) form.requestSubmit()
}

on('change', '.drop input', preview)

on('change', '.importing [name=plans]', (/** @type {HTMLSelectElement} */ choice) => choice.form?.requestSubmit($('[name=_again]', choice.form)))

on('dragover drop', '.drop', (zone, /** @type {DragEvent} */ event) => {
  event.preventDefault()
  const input = zone.querySelector('input')
  if (event.type !== 'drop' || !input || event.dataTransfer?.files.length !== 1) return
  input.files = event.dataTransfer.files
  preview(input)
})
