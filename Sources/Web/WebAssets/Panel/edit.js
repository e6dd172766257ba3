// Editors: lists as chips, rows that are added, removed and moved. The server reads the draft.
import { $, $$, on } from './dom.js'

/** Longer lists stay text areas, which scroll. */
const chipsMax = 200

/** @type {(node: Element | null) => unknown} */
const changed = (node) => node?.dispatchEvent(new Event('input', { bubbles: true }))

/** @type {(area: HTMLTextAreaElement) => string[]} */
const lines = (area) => area.value.split('\n').filter(Boolean)

/** @type {(part: Element) => HTMLTextAreaElement} */
const areaOf = (part) => /** @type {HTMLTextAreaElement} */ (part.closest('.list')?.querySelector('textarea'))

/** @type {(tag: string, properties: object) => HTMLElement} */
const make = (tag, properties) => Object.assign(document.createElement(tag), properties)

/**
 * Shows the lines of a text area as chips.
 * @param {HTMLTextAreaElement} area
 */
function draw(area) {
  let box = /** @type {HTMLElement | null} */ (area.nextElementSibling)
  if (lines(area).length > chipsMax) return box?.remove()
  if (!box) {
    box = make('span', { className: 'chips' })
    box.appendChild(make('input', { placeholder: area.dataset.add, ariaLabel: area.ariaLabel, autocomplete: 'off' }))
    area.after(box)
  }
  if (box.dataset.keep === area.value) return
  box.dataset.keep = area.value
  for (const chip of $$('.chip', box)) chip.remove()
  box.prepend(...lines(area).map((value) => {
    const chip = make('span', { className: 'chip' })
    const button = make('button', { type: 'button', tabIndex: -1, value, textContent: '×', ariaLabel: `${area.dataset.drop} ${value}` })
    chip.append(make('span', { textContent: value }), button)
    return chip
  }))
}

const drawAll = () => $$('[data-chips]').map(areaOf).forEach(draw)
on('panel:update', 'body', drawAll)
drawAll()

/** @type {(area: HTMLTextAreaElement, values: string[]) => void} */
function set(area, values) {
  area.value = [...new Set(values.map((value) => value.trim()).filter(Boolean))].join('\n')
  draw(area)
  changed(area)
}

/**
 * Turns typed or pasted text into chips.
 * @type {(input: HTMLInputElement, pasted?: string) => void}
 */
function add(input, pasted = '') {
  const [area, text] = [areaOf(input), input.value + pasted]
  input.value = ''
  // Commas separate values, except in quotes, regular expressions, numbers and ranges.
  const isWhole = text.startsWith('"') || input.closest('.clauses li')?.querySelector('select')?.value.match(/matches|number_|position/)
  if (text) set(area, [...lines(area), ...text.split(pasted || isWhole ? /[\r\n\t]/ : ',')])
}

on('focusout', '.chips input', (/** @type {HTMLInputElement} */ input) => add(input))
on('paste', '.chips input', (/** @type {HTMLInputElement} */ input, /** @type {ClipboardEvent} */ event) => {
  const text = event.clipboardData?.getData('text') ?? ''
  if (!/[\r\n\t]/.test(text)) return
  event.preventDefault()
  add(input, text)
})
on('keydown', '.chips :is(input, button)', (/** @type {HTMLInputElement} */ part, /** @type {KeyboardEvent} */ event) => {
  const stops = $$('button, input', part.closest('.chips') ?? part)
  const [at, isInput] = [stops.indexOf(part), part.matches('input')]
  if (isInput && event.key === 'Enter') add(part)
  else if (isInput && part.value) return
  else if (event.key === 'ArrowLeft' || (isInput && event.key === 'Backspace')) stops[at - 1]?.focus()
  else if (event.key === 'ArrowRight') stops[at + 1]?.focus()
  else if (event.key === 'Backspace' || event.key === 'Delete') part.click()
  else return
  event.preventDefault()
})
on('click', '.chip button', (/** @type {HTMLButtonElement} */ button) => {
  const area = areaOf(button)
  button.closest('.chips')?.querySelector('input')?.focus()
  set(area, lines(area).filter((line) => line !== button.value))
})
on('focusin', '.chips input', (input) => {
  const clause = input.closest('.clauses li')
  const kind = clause?.querySelector('select')?.value.endsWith('segment') ? 'segment' : clause?.querySelector('input')?.value
  input.setAttribute('list', areaOf(input).dataset.chips || `${kind}-values`)
})

on('click', '[data-append]', (button) => {
  const template = /** @type {HTMLTemplateElement} */ ($(`#${button.dataset.append}`))
  const list = button.previousElementSibling
  list?.append(template.content.cloneNode(true))
  drawAll()
  $('input:not([type=hidden]), select', list?.lastElementChild ?? button)?.focus()
  changed(list)
})
on('click', '[data-remove]', (button) => {
  const next = /** @type {HTMLElement} */ (button.closest('ol, ul')?.nextElementSibling)
  button.closest('li')?.remove()
  next.focus()
  changed(next)
})
on('click', '[data-move]', (button) => {
  const rule = /** @type {HTMLElement} */ (button.closest('li'))
  if (button.dataset.move === '1') rule.before(rule.nextElementSibling ?? '')
  else rule.after(rule.previousElementSibling ?? '')
  if (getComputedStyle(button).visibility === 'hidden') $('summary', rule)?.focus()
  changed(rule)
})

on('dragstart dragend', '.grip', (grip, event) => {
  grip.parentElement?.classList.toggle('dragged', event.type === 'dragstart')
  changed(grip)
})
on('dragover', '.ruleset > li', (rule, /** @type {DragEvent} */ event) => {
  const dragged = $('.dragged')
  if (!dragged) return
  event.preventDefault()
  const { top, height } = rule.getBoundingClientRect()
  if (rule !== dragged) rule[event.clientY < top + height / 2 ? 'before' : 'after'](dragged)
})

// Two shares always add up to 100 %.
on('input', '.weights input', (/** @type {HTMLInputElement} */ input) => {
  const others = $$('[type=number]', input.closest('.weights') ?? input).filter((other) => other !== input)
  if (others.length === 1) Object.assign(others[0], { value: +(100 - +input.value).toFixed(3) })
})

// The preview brings the sentence of each step and rule.
on('panel:preview', 'form', (form) => {
  for (const kind of ['step', 'rule']) {
    const places = $$(`[data-words=${kind}]`, form)
    $$(`[data-previewed] [data-sentence=${kind}]`).forEach((sentence, index) => places[index]?.replaceChildren(sentence.textContent ?? ''))
  }
})

// The key of a new flag follows its name, until somebody types another one.
let suggested = ''
on('input', '[data-name]', (/** @type {HTMLInputElement} */ name) => {
  const key = /** @type {HTMLInputElement} */ ($('main [name=key]'))
  if (key.value && key.value !== suggested) return
  const words = name.value.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase().match(/[a-z0-9]+/g) ?? []
  key.value = suggested = words.join('_').slice(0, 64)
})
