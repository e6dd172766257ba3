// Editors: lists as chips, rows that are added, removed and moved. The server reads the draft.
import { $, $$, on } from './dom.js'
import { ask, kindOf, mark } from './suggest.js'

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
  const kind = kindOf(area)
  // In a step of a release, * stands for everybody.
  const entries = lines(area).map((value) => (value === '*' && area.closest('.stages') ? undefined : entry(kind, value)))
  const state = JSON.stringify([kind, area.value, entries.map(Boolean)])
  if (box.dataset.keep === state) return
  box.dataset.keep = state
  for (const part of $$('.chip, .doubt', box)) part.remove()
  box.prepend(...lines(area).map((value, index) => {
    const [found, name] = [entries[index], entries[index]?.dataset.name ?? value]
    const chip = make('span', { className: found?.firstChild ? 'chip unknown' : 'chip', title: value })
    const button = make('button', { type: 'button', tabIndex: -1, value, textContent: '×', ariaLabel: `${area.dataset.drop} ${name}` })
    chip.append(make('span', { textContent: name }), button)
    if (found?.firstChild && $$('.doubt', /** @type {HTMLElement} */ (box)).length < 10) {
      const doubt = make('small', { className: 'doubt', role: 'status', innerHTML: found.innerHTML })
      doubt.dataset.value = value
      box?.append(doubt)
    }
    return chip
  }))
}

/**
 * The server's answers about values, by kind and value; `null` until they arrive.
 * @type {Map<string, HTMLElement | null>}
 */
const answers = new Map()
/** @type {Map<string, string[]>} */
const wanted = new Map()
/** Only names that were typed are replaced by IDs, not those that are saved. */
const typed = new Set()

/**
 * The name of a value, or the doubt about it; all values of a kind are looked up together.
 * @type {(kind: string, value: string) => HTMLElement | null | undefined}
 */
function entry(kind, value) {
  if (!kind || answers.has(`${kind} ${value}`)) return answers.get(`${kind} ${value}`)
  answers.set(`${kind} ${value}`, null)
  if (wanted.get(kind)?.push(value)) return
  wanted.set(kind, [value])
  queueMicrotask(async () => {
    const all = wanted.get(kind) ?? []
    wanted.delete(kind)
    while (all.length) {
      const values = all.splice(0, 1000)
      const found = await ask([['kind', kind], ...values.map((one) => ['value', one])])
      if (found) $$('p', found).forEach((answer, index) => answers.set(`${kind} ${values[index]}`, answer))
    }
    $$('[data-chips]').map(areaOf).forEach(resolve)
    drawAll()
  })
}

/**
 * Replaces the typed names of a list by their IDs.
 * @param {HTMLTextAreaElement} area
 */
function resolve(area) {
  const kind = kindOf(area)
  const ids = lines(area).map((value) => (typed.has(value) && answers.get(`${kind} ${value}`)?.dataset.id) || value)
  if (ids.join('\n') !== lines(area).join('\n') && area.value !== area.defaultValue) set(area, ids)
}

/** Shows all lists of the page as chips. */
export function drawAll() {
  $$('[data-chips]').map(areaOf).forEach(draw)
  mark()
}
on('change', '[name=clause], [name=operator], [name=attribute]', drawAll)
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
  if (!text) return
  const values = text.split(pasted || isWhole ? /[\r\n\t]/ : ',').map((value) => value.trim())
  for (const value of values) typed.add(value)
  set(area, [...lines(area), ...values])
  resolve(area)
  input.dispatchEvent(new Event('panel:added', { bubbles: true }))
}

on('focusout panel:pick', '.chips input', (/** @type {HTMLInputElement} */ input) => add(input))
on('paste', '.chips input', (/** @type {HTMLInputElement} */ input, /** @type {ClipboardEvent} */ event) => {
  const text = event.clipboardData?.getData('text') ?? ''
  if (!/[\r\n\t]/.test(text)) return
  event.preventDefault()
  add(input, text)
})
on('keydown', '.chips input, .chip button', (/** @type {HTMLInputElement} */ part, /** @type {KeyboardEvent} */ event) => {
  const stops = $$('.chip button, input', part.closest('.chips') ?? part)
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
on('click', '[data-meant]', (button) => {
  const [area, wrong] = [areaOf(button), button.parentElement?.dataset.value]
  button.closest('.chips')?.querySelector('input')?.focus()
  set(area, lines(area).map((line) => (line === wrong ? button.dataset.meant ?? line : line)))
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

// The summary of a rule shows the variations that it serves.
on('input', '.ruleset .serve', (serve) => {
  const chosen = serve.querySelector('select')?.value
  $('.serves', serve.closest('details') ?? serve)?.replaceChildren(...$$('.weights label', serve).flatMap((label) => {
    const [badge, share] = [$('.var', label)?.cloneNode(true) ?? '', label.querySelector('input')?.value ?? '']
    if (chosen) return label.previousElementSibling?.getAttribute('value') === chosen ? [badge] : []
    return +share ? [badge, ` ${share} % `] : []
  }))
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
