// Makes a combobox of every input with `data-suggest`, and of the chips inside such an element.
// `data-suggest-by` names the field nearby whose value is the kind of the suggestions.
import { $, $$, on, parse } from './dom.js'

const list = /** @type {HTMLElement & { showPopover(): void, hidePopover(): void }} */ ($('#suggestions'))
const home = /** @type {HTMLElement} */ (list.parentElement)
const kinds = /^(company|plan|role|region|attribute|segment|flag|person)$/

/** @type {HTMLInputElement | undefined} */
let owner
let timer = 0

/**
 * The kind of names that an input takes; empty for free text.
 * @param {Element} input
 */
export function kindOf(input) {
  const area = input.closest('.list')?.querySelector('textarea')
  const marked = /** @type {HTMLElement | null} */ ((area ?? input).closest('[data-suggest]'))
  const near = (/** @type {string} */ name) =>
    /** @type {HTMLInputElement | null | undefined} */ (input.closest('.clauses li, form')?.querySelector(`[name=${name}]`))?.value ?? ''
  const by = marked?.dataset.suggestBy
  if (!by) return marked?.dataset.suggest?.match(kinds)?.[0] ?? ''
  if (by === 'clause' && !/^(not )?in$/.test(near('operator'))) return near('operator').endsWith('segment') ? 'segment' : ''
  return near(by).match(/^(company|plan|role|region)$/)?.[0] ?? ''
}

/**
 * Asks the server; `null` if it does not answer.
 * @param {string[][]} fields
 */
export async function ask(fields) {
  const response = await fetch(list.dataset.address ?? '', { method: 'POST', body: new URLSearchParams(fields), redirect: 'manual' }).catch(() => null)
  return response?.ok ? parse(await response.text()) : null
}

/** Gives inputs their role, which live updates take away. */
export function mark() {
  for (const input of $$('input[data-suggest], [data-suggest] input:not([type]), [data-suggest] + .chips input')) {
    const attributes = { role: 'combobox', 'aria-autocomplete': 'list', 'aria-controls': list.id, 'aria-expanded': `${input === owner}` }
    for (const [name, value] of Object.entries(attributes)) input.setAttribute(name, value)
    input.removeAttribute('list')
  }
  activate($('[aria-selected=true]', list))
}

/** @param {Element | null} option */
function activate(option) {
  for (const other of list.children) other.setAttribute('aria-selected', `${other === option}`)
  if (option) owner?.setAttribute('aria-activedescendant', option.id)
  else owner?.removeAttribute('aria-activedescendant')
}

function close() {
  clearTimeout(timer)
  timer = 0
  if (!owner) return
  activate(null)
  owner.setAttribute('aria-expanded', 'false')
  owner = undefined
  list.hidePopover()
  home.append(list)
}

function place() {
  if (!owner) return
  const box = (owner.closest('.chips') ?? owner).getBoundingClientRect()
  const width = Math.min(Math.max(box.width, 288), innerWidth - 16)
  const [above, below] = [box.top - 12, innerHeight - box.bottom - 12]
  list.style.width = `${width}px`
  const isAbove = list.scrollHeight > below && above > below
  list.style.maxHeight = `${isAbove ? above : below}px`
  list.style.left = `${Math.max(8, Math.min(box.left, innerWidth - width - 8))}px`
  list.style.top = `${isAbove ? box.top - 4 - list.offsetHeight : box.bottom + 4}px`
}

/**
 * The text before the value that is being typed: codes can be listed with commas.
 * @param {HTMLInputElement} input
 */
const head = (input) => (/plan|role|region/.test(kindOf(input)) && input.value.match(/^.*,\s*/)?.[0]) || ''

/** @param {HTMLInputElement} input */
function search(input) {
  clearTimeout(timer)
  const kind = kindOf(input)
  if (!kind) return close()
  const own = (timer = setTimeout(async () => {
    const typed = input.value.slice(head(input).length).trim()
    const found = await ask([['kind', kind], ['q', typed]])
    if (own !== timer) return
    close()
    const options = found ? $$('[role=option]', found) : []
    if (input !== document.activeElement || options.every((option) => option.dataset.value === typed)) return
    list.replaceChildren(...options)
    // Outside a modal dialog, the list could not be clicked.
    ;(input.closest('dialog, main') ?? home).append(list)
    owner = input
    list.showPopover()
    place()
    mark()
  }, 30))
}

/** @param {HTMLElement} option */
function pick(option) {
  const input = /** @type {HTMLInputElement} */ (owner)
  input.value = head(input) + option.dataset.value
  for (const type of ['input', 'change', 'panel:pick']) input.dispatchEvent(new Event(type, { bubbles: true }))
  close()
  const name = $('b', option)?.textContent ?? ''
  // The input shows the ID, and cuts a long one.
  if (!input.closest('.field') || input.closest('.chips') || (name === input.value && input.scrollWidth <= input.clientWidth)) return
  const note = Object.assign(document.createElement('small'), { className: 'picked', textContent: name, ariaHidden: 'true' })
  note.dataset.keep = ''
  input.after(note)
}

on('input', '[role=combobox]', (/** @type {HTMLInputElement} */ input) => {
  $('.picked', input.parentElement ?? input)?.remove()
  activate(null)
  search(input)
})
on('click', '[role=combobox]', search)
on('focusout panel:added', '[role=combobox]', close)
on('reset submit', 'form', close)
on('reset', 'form', (form) => $$('.picked', form).forEach((note) => note.remove()))
on('mousedown', '#suggestions', (_, event) => event.preventDefault())
on('click', '#suggestions [role=option]', pick)
on('panel:update focusin', 'body', mark)
addEventListener('scroll', (event) => event.target === list || place(), true)
addEventListener('resize', place)

// Before the chips and the dialog, which also take Enter and Escape.
document.addEventListener('keydown', (event) => {
  const input = event.target
  if (!(input instanceof HTMLInputElement && input.matches('[role=combobox]')) || event.isComposing) return
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key]
  const options = owner ? $$('[role=option]', list) : []
  const at = options.findIndex((option) => option.matches('[aria-selected=true]'))
  if (step && owner) {
    const next = options[(Math.max(at, step < 0 ? 0 : -1) + step + options.length) % options.length]
    activate(next)
    next.scrollIntoView({ block: 'nearest' })
  } else if (step) search(input)
  else if (event.key === 'Enter' && at >= 0) pick(options[at])
  else if (event.key === 'Escape' && owner) close()
  else return
  event.preventDefault()
  event.stopPropagation()
}, true)

mark()
// The module can arrive after the first letters.
const focused = document.activeElement
if (focused instanceof HTMLInputElement && focused.matches('[role=combobox]') && focused.value !== focused.defaultValue) search(focused)
