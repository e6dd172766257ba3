// What all modules need. They contain no texts: the server writes those in the reader's language.

/** @type {(query: string, from?: ParentNode) => HTMLElement | null} */
export const $ = (query, from = document) => from.querySelector(query)

/** @type {(query: string, from?: ParentNode) => HTMLElement[]} */
export const $$ = (query, from = document) => Array.from(from.querySelectorAll(query))

/** Keeps a cookie for the panel, whose path can have the prefix of a proxy.
 * @type {(name: string, value: string) => void} */
export const remember = (name, value) => {
  document.cookie = `${name}=${value}; Path=${new URL('../..', import.meta.url).pathname.slice(0, -1)}; Max-Age=31536000; SameSite=Lax`
}

/** @type {(id: string) => HTMLDialogElement} */
export const dialog = (id) => /** @type {HTMLDialogElement} */ (document.getElementById(id))

/**
 * Handles events of all elements that match a query, now or later.
 * @template {Element} [T=HTMLElement]
 * @template {Event} [E=Event]
 * @param {string} events
 * @param {string} query
 * @param {(found: T, event: E) => unknown} act
 */
export function on(events, query, act) {
  for (const name of events.split(' ')) {
    document.addEventListener(name, (event) => {
      const found = event.target instanceof Element && event.target.closest(query)
      if (found) act(/** @type {T} */ (found), /** @type {E} */ (event))
    }, name === 'close')
  }
}

/**
 * Parses markup that the server has written.
 * @param {string} html
 */
export function parse(html) {
  return Object.assign(document.createElement('template'), { innerHTML: html }).content
}

/**
 * The text fields of a form.
 * @param {HTMLFormElement} form
 */
export function fields(form) {
  return new URLSearchParams([...new FormData(form)].map(([name, value]) => [name, `${value}`]))
}

let silence = 0

/**
 * Shows a message for a while, in the dialog on top if there is one.
 * @param {string | Node} message
 */
export function say(message) {
  const box = $('#said')
  const top = document.activeElement?.closest('dialog[open]')
  if (top) {
    const notice = $('[data-message]', top) ?? document.createElement('p')
    // The buttons are the part that is always in view.
    const footer = $$('.acts', top).pop()
    if (footer) footer.prepend(notice)
    else top.append(notice)
    notice.setAttribute('role', 'alert')
    notice.dataset.message = ''
    return notice.replaceChildren(message)
  }
  box?.replaceChildren(message)
  clearTimeout(silence)
  silence = setTimeout(() => box?.matches(':hover, :focus-within, .busy *') || box?.replaceChildren(), 10000)
}

/**
 * Shows a text that the frame has brought along.
 * @param {string} name
 */
export const complain = (name) => say($('#said')?.dataset[name] ?? '')

/**
 * What identifies a node among its siblings.
 * @param {Node} node
 */
function key(node) {
  if (!(node instanceof Element)) return node.nodeName
  // A chosen option must keep its value when others come or go.
  if (node instanceof HTMLOptionElement) return `OPTION ${node.value}`
  const names = ['id', 'action', 'name'].map((name) => node.getAttribute(name))
  return `${node.nodeName} ${names.find(Boolean) ?? node.classList[0]}`
}

/**
 * Makes a node equal to a fresh one with the fewest changes, so that focus, scroll position and
 * typed text stay. Leaves alone: open dialogs, edited forms, refused inputs, and elements with `data-keep`.
 * @param {Node} node
 * @param {Node} fresh
 * @param {boolean} [keepsOrder] whether the rows of a `data-steady` list stay in their places
 */
export function morph(node, fresh, keepsOrder) {
  if (!(node instanceof Element && fresh instanceof Element)) {
    if (node.nodeValue !== fresh.nodeValue) node.nodeValue = fresh.nodeValue
    return
  }
  if (node.isEqualNode(fresh) || node.matches('dialog[open], [data-previewed], [aria-invalid]')) return
  if (node.matches('[data-dirty]')) {
    const [was, now] = [node, fresh].map((form) => $('[name=_base]', form)?.getAttribute('value'))
    node.classList.toggle('outdated', was !== now)
    return
  }
  for (const name of new Set([...node.getAttributeNames(), ...fresh.getAttributeNames()])) {
    const value = fresh.getAttribute(name)
    if (name === 'open' || name === 'style' || value === node.getAttribute(name)) continue
    if (value === null) node.removeAttribute(name)
    else node.setAttribute(name, value)
  }
  morphChildren(node, fresh, keepsOrder)
}

/** @type {(parent: Element, fresh: Element, keepsOrder?: boolean) => void} */
function morphChildren(parent, fresh, keepsOrder) {
  /** @type {(node: Node | null) => boolean} */
  const isKept = (node) => node instanceof Element && node.hasAttribute('data-keep')
  /** @type {Map<string, ChildNode[]>} */
  const unused = new Map()
  for (const child of parent.childNodes) {
    if (!isKept(child) && !unused.get(key(child))?.push(child)) unused.set(key(child), [child])
  }
  const pairs = [...fresh.childNodes].map((child) => ({ child, old: unused.get(key(child))?.shift() }))
  for (const child of [...unused.values()].flat()) parent.removeChild(child)
  const isSteady = keepsOrder && parent.hasAttribute('data-steady')
  let next = parent.firstChild
  for (const { child, old } of pairs) {
    if (old) morph(old, child, keepsOrder)
    if (isSteady) {
      if (!old) parent.append(child)
      continue
    }
    // Moving an element would take its focus: texts in its way are moved instead, in their turn.
    while (next && (isKept(next) || (old instanceof Element && next instanceof Text))) next = next.nextSibling
    if (old && old === next) next = old.nextSibling
    else parent.insertBefore(old ?? child, next)
  }
}
