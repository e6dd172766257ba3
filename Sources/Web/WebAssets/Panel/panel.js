// The frame: theme, dialogs, menus, keyboard, palette, and the selection of rows.
import { $, $$, dialog, fields, on, parse, remember, say } from './dom.js'

on('change', '[name=theme]', (/** @type {HTMLInputElement} */ input) => {
  document.documentElement.dataset.theme = input.value
  remember('bandera_theme', input.value)
})

// A button that the reader may not press says who may.
document.addEventListener('click', (event) => {
  const target = /** @type {Element} */ (event.target)
  for (const menu of $$('.menu[open]')) if (!menu.contains(target)) menu.removeAttribute('open')
  const forbidden = target.closest('[aria-disabled=true]')
  if (!forbidden) return
  event.preventDefault()
  event.stopPropagation()
  say(forbidden.getAttribute('title') ?? '')
}, true)

/** @param {string} id */
function open(id) {
  if (!dialog(id).open) dialog(id).showModal()
  if (id === 'palette') search()
}

// Older browsers do not know `commandfor`.
on('click', '[commandfor]', (button, event) => {
  event.preventDefault()
  const id = button.getAttribute('commandfor') ?? ''
  if (button.getAttribute('command') === 'close') dialog(id).close()
  else open(id)
})

// Every page has a dialog with suggestions, which few visits open.
const suggest = () => import('./suggest.js')
on('focusin', '[data-suggest]', suggest)
if ($('main [data-suggest]:not(dialog *)')) suggest()

on('click', '[data-print]', () => print())
addEventListener('beforeprint', () => $$('[data-printed]').forEach((part) => part.setAttribute('open', '')))

let wentAt = -Infinity
on('keydown', '*', (target, /** @type {KeyboardEvent} */ event) => {
  const key = event.key?.toLowerCase()
  if ((event.ctrlKey || event.metaKey) && key === 'k') {
    event.preventDefault()
    return open('palette')
  }
  if (key === 'escape') {
    $('.menu[open] summary')?.focus()
    $('.menu[open]')?.removeAttribute('open')
  }
  const isTyping = target.matches('input:not([type=checkbox], [type=radio], [type=range]), textarea, select')
  if (isTyping || event.ctrlKey || event.metaKey || event.altKey || $('dialog[open]')) return
  if (event.timeStamp - wentAt < 1200) $$('[data-go]').find((link) => link.dataset.go === key)?.click()
  else if (key === 'g') wentAt = event.timeStamp
  else if (key === '?') open('keys')
  else if (key === 'x') ($('tr:focus-within .pick input') ?? $('tr:hover .pick input'))?.click()
  else if (key === '/') {
    event.preventDefault()
    const field = $('main [type=search]')
    if (field) field.focus()
    else open('palette')
  }
})

/** The latest search of the palette. */
let searching = Promise.resolve()

function search() {
  const form = /** @type {HTMLFormElement} */ ($('#palette form'))
  const own = fetch(`${form.action}?${fields(form)}`, { redirect: 'error', headers: { 'Bandera-Fragment': '1' } })
    .then((response) => response.text(), () => '')
    .then((html) => {
      if (searching === own) $('#palette .found')?.replaceChildren(parse(html))
    })
  searching = own
}

on('input', '#palette', search)
on('submit', '#palette', async (palette, event) => {
  event.preventDefault()
  await searching
  $('a', palette)?.click()
})
on('keydown', '#palette', (palette, /** @type {KeyboardEvent} */ event) => {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key]
  if (!step) return
  event.preventDefault()
  const stops = $$('input, a', palette)
  stops[stops.findIndex((stop) => stop === document.activeElement) + step]?.focus()
})

// Rows are selected with `.pick input`; `[data-picked]` holds what can be done with them.
on('change panel:update', 'body', (_, { target }) => {
  const form = $('[data-bulk]')
  if (!form) return
  const [all, ...boxes] = /** @type {HTMLInputElement[]} */ ($$('.pick input', form))
  const matching = /** @type {HTMLInputElement | null} */ ($('[name=all]', form))
  if (target === all) for (const box of boxes) box.checked = all.checked
  if (target === matching && matching?.checked) for (const box of boxes) box.checked = true
  const count = boxes.filter((box) => box.checked).length
  all.checked = count === boxes.length
  all.indeterminate = count > 0 && !all.checked
  if (matching && !all.checked) matching.checked = false
  $('[data-n]', form)?.replaceChildren(`${matching?.checked ? matching.dataset.total : count}`)
})

// The slider and its number show the same value.
on('input', '.slide input', (/** @type {HTMLInputElement} */ input) => {
  for (const other of input.parentElement?.querySelectorAll('input') ?? []) if (other !== input) other.value = input.value
})

// The save bar appears over a slider at the lower edge of the window.
on('change', '[type=range]', (slider) => slider.scrollIntoView({ block: 'nearest' }))
