// Keeps the page current: the server sends it again, as an event, whenever it differs.
import { $, complain, fields, morph, on, parse, remember } from './dom.js'

/** @type {EventSource | undefined} */
let source
let timer = 0
let latest = ''

/**
 * Shows the last state that the server has sent.
 * @param {boolean} keepsOrder
 */
export function show(keepsOrder = true) {
  for (const part of parse(latest).children) {
    const shown = document.getElementById(part.id)
    if (shown) morph(shown, part, keepsOrder)
  }
  document.body.dispatchEvent(new Event('panel:update', { bubbles: true }))
}

/**
 * Connects again after a while, unless an event comes first.
 * @param {number} milliseconds
 */
function expect(milliseconds) {
  clearTimeout(timer)
  timer = setTimeout(() => {
    document.body.classList.add('stale')
    connect()
  }, milliseconds)
}

/** Finds out why the stream has ended. */
async function recover() {
  source?.close()
  document.body.classList.add('stale')
  expect(1000)
  const response = await fetch(location.href, { method: 'HEAD', redirect: 'manual' }).catch(() => null)
  if (!response || response.ok || response.status >= 500) return
  // The session, the right or the object is gone: a new page says which.
  if (!$('[data-dirty], dialog[open], .leaving')) location.reload()
  else if ([0, 401].includes(response.status)) complain('signedOut')
}

/** @param {boolean} keepsOrder */
function connect(keepsOrder = true) {
  source?.close()
  clearTimeout(timer)
  // Browsers allow six connections to a host over HTTP/1.1: hidden tabs must not hold them.
  if (document.hidden || !$('[data-stream]')) return
  source = new EventSource(location.href)
  expect(15000)
  source.addEventListener('error', recover)
  source.addEventListener('update', (event) => {
    const update = JSON.parse(event.data)
    expect(15000)
    $('[data-revision]')?.replaceChildren(update.revision)
    if (update.html) {
      latest = update.html
      show(keepsOrder)
    }
    keepsOrder = true
    document.body.classList.remove('stale')
    document.body.classList.add('connected')
  })
}

/**
 * Puts the fields of a form into the address.
 * @type {(form: HTMLFormElement, event: Event) => void}
 */
function filter(form, event) {
  event.preventDefault()
  const query = `${new URLSearchParams([...fields(form)].filter(([, value]) => value))}`
  history.replaceState(null, '', query ? `?${query}` : location.pathname)
  connect(false)
}

on('input submit', 'form[data-filter]', filter)
on('submit', 'form[data-query]', filter)
document.addEventListener('visibilitychange', () => connect())

const zone = Intl.DateTimeFormat().resolvedOptions().timeZone
remember('bandera_browser_zone', zone)
connect()
