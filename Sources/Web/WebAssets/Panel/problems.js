// Puts the server's refusal of a form at the input that caused it, or else at the top of the form.
import { $, $$, on } from './dom.js'

const inputs = 'input:not([type=hidden]), select, textarea'
/** Makes the IDs of messages unique. */
let count = 0

/** @type {(query: string, from: ParentNode) => HTMLInputElement[]} */
const all = (query, from) => /** @type {HTMLInputElement[]} */ ($$(query, from))

/** @type {(form: HTMLFormElement) => boolean} */
export const hasInputs = (form) => Boolean($(inputs, form))

/**
 * The input of a refusal: by its path, such as `rules[1]/clauses[0]`, or by the value that it quotes.
 * @type {(form: HTMLFormElement, problem: HTMLElement) => HTMLInputElement | undefined}
 */
export function locate(form, problem) {
  /** @type {Element} */
  let scope = form
  let named
  for (const [, name, index] of (problem.dataset.problem ?? '').matchAll(/([\w.-]+)(?:\[(\d+)\])?/g)) {
    const found = all(`[name="${name}"], [name="${name.replace(/s$/, '')}"]`, scope)
    const next = index || found.length === 1 ? found[+(index ?? 0)] : undefined
    if (!next) break
    named = next
    scope = next.closest('li') ?? scope
  }
  if (named?.matches(inputs)) return named
  const candidates = all(inputs, scope).filter((input) => !input.matches('[type=radio], [type=checkbox], [type=range]'))
  if (problem.matches('[data-taken]')) return candidates.find((input) => ['copy', 'key', 'id', 'token'].includes(input.name))
  const quoted = [...(problem.textContent ?? '').matchAll(/(?<!\p{L})[“«"'](.+?)[”»"'](?!\p{L})/gu)].map((match) => match[1])
  const matching = candidates.filter((input) => input.value.split('\n').some((line) => quoted.includes(line.trim())))
  return matching.length === 1 || scope !== form ? matching[0] ?? candidates[0] : undefined
}

/**
 * Shows a refusal, and returns the element that should get the focus.
 * @type {(form: HTMLFormElement, problem: HTMLElement) => HTMLElement}
 */
export function refuse(form, problem) {
  clear(form)
  const message = Object.assign(document.createElement('div'), { className: 'problem', id: `problem-${++count}`, role: 'alert', tabIndex: -1 })
  message.dataset.keep = ''
  message.append(...problem.cloneNode(true).childNodes)
  const named = locate(form, problem)
  for (const section of $$('details', form)) if (named && section.contains(named)) section.setAttribute('open', '')
  // A list is a hidden text area with chips beside it.
  const field = named && [named, ...$$(inputs, named.parentElement ?? form)].find((input) => input.offsetParent)
  if (!field) {
    const heading = $(':scope > :is(h1, h2)', form)
    if (heading) heading.after(message)
    else form.prepend(message)
    return message
  }
  field.setAttribute('aria-invalid', 'true')
  field.setAttribute('aria-describedby', `${field.getAttribute('aria-describedby') ?? ''} ${message.id}`.trim())
  ;(field.closest('.field') ?? field.closest('label, .list') ?? field).after(message)
  message.scrollIntoView({ block: 'nearest' })
  return field
}

/** @param {Element} form */
export function clear(form) {
  for (const message of $$('.problem', form)) {
    const field = $(`[aria-describedby~="${message.id}"]`, form)
    const rest = field?.getAttribute('aria-describedby')?.replace(message.id, '').trim()
    field?.removeAttribute('aria-invalid')
    if (rest) field?.setAttribute('aria-describedby', rest)
    else field?.removeAttribute('aria-describedby')
    message.remove()
  }
}

// JSON is checked again while one types.
on('input', '[aria-invalid]:not([data-json])', (/** @type {HTMLInputElement} */ field) => clear(field.form ?? field))
