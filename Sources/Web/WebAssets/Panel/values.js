// The values of a flag: formats JSON, and offers new and renamed variations wherever one is served.
import { $, $$, on } from './dom.js'

/**
 * Indents JSON token by token, so that numbers keep their digits.
 * @param {string} json
 */
function indent(json) {
  let depth = 0
  const line = (step = 0) => `\n${'  '.repeat((depth += step))}`
  return json.replace(/"(?:[^"\\]|\\.)*"|\{\s*\}|\[\s*\]|\s+|[{}[\],:]/g, (token) => {
    if (token.startsWith('"')) return token
    if (token === '{' || token === '[') return token + line(1)
    if (token === '}' || token === ']') return line(-1) + token
    return token === ',' ? token + line() : token === ':' ? ': ' : token.replace(/\s/g, '')
  })
}

on('click', '[data-format]', (button) => {
  const area = /** @type {HTMLTextAreaElement} */ ($('textarea', button.parentElement ?? button))
  try {
    JSON.parse(area.value)
    area.value = indent(area.value)
  } catch {
    // The server says where the mistake is.
    area.focus()
  }
  area.dispatchEvent(new Event('input', { bubbles: true }))
})

let added = 0

/**
 * Ties an element to its variation through changes of the name.
 * @type {(element: HTMLElement, first: string) => string}
 */
const identity = (element, first) => (element.dataset.of = element.dataset.of ?? first)

/**
 * Gives a list one entry for each variation.
 * @template {HTMLInputElement | HTMLOptionElement} T
 * @param {T[]} entries
 * @param {Map<string, string>} names
 * @param {() => T} add
 * @param {(entry: T, name: string | undefined) => void} show
 */
function follow(entries, names, add, show) {
  const known = new Map(entries.map((entry) => [identity(entry, entry.value), entry]))
  for (const [id, name] of names) if (name && !known.has(id)) known.set(id, add())
  for (const [id, entry] of known) {
    entry.dataset.of = id
    entry.value = names.get(id) || entry.value
    show(entry, names.has(id) ? entry.value : undefined)
  }
}

on('input', 'form[data-edit]', (form) => {
  const rows = /** @type {HTMLInputElement[]} */ ($$('[name=variation]', form))
  const names = new Map(rows.map((row) => [identity(row, row.defaultValue || `\n${++added}`), row.value]))
  for (const select of $$('select:is([name=serve], [name=rest], [name=target], [name=off_variation])', form)) {
    const options = [...select.querySelectorAll('option')].filter((option) => option.value)
    follow(options, names, () => select.insertBefore(new Option(), $('[value=""]', select)), (option, name) => {
      // A removed variation stays where it is served, so that the server names that place.
      if (name === undefined && !option.selected) option.remove()
      else if (option.text !== option.value) option.text = option.value
    })
  }
  for (const split of $$('.weights', form)) {
    const shares = [...split.querySelectorAll('input')].filter((input) => input.type === 'hidden')
    const add = () => {
      const [share, label] = [shares[0], shares[0].nextElementSibling].map((part) => /** @type {HTMLInputElement} */ (part?.cloneNode(true)))
      Object.assign($('input', label) ?? {}, { value: '' })
      split.append(share, label)
      return share
    }
    follow(shares, names, add, (share, name) => {
      const label = share.nextElementSibling ?? share
      if (name !== undefined) $('.var', label)?.replaceChildren(name)
      else if (!Number(label.querySelector('input')?.value)) for (const part of [label, share]) part.remove()
    })
  }
  const served = /** @type {HTMLInputElement} */ ($('[name=on_variation]', form))
  served.value = names.get(identity(served, served.value)) || rows[0]?.value || served.value
})
