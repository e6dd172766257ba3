// Shows the steps of a change in a dialog. Without this module, each step is a page.
import { $, $$, complain, dialog, fields, on, parse, say } from './dom.js'
import { show } from './live.js'
import { clear, hasInputs, locate, refuse } from './problems.js'

/**
 * The form that began the change.
 * @type {HTMLFormElement | undefined}
 */
let origin
/** The reason that was typed into its review, which survives going back to the form. */
let reason = ''

/**
 * Posts a form, and returns the next step.
 * @param {HTMLFormElement} form
 * @param {HTMLElement | null} button
 */
async function post(form, button) {
  const body = $('[type=file]', form) ? new FormData(form) : fields(form)
  if (button instanceof HTMLButtonElement && button.name) body.append(button.name, button.value)
  const address = button?.getAttribute('formaction') ?? form.getAttribute('action') ?? ''
  const response = await fetch(address, { method: 'POST', body, redirect: 'manual', headers: { 'Bandera-Fragment': '1' } })
  if ([0, 401].includes(response.status)) throw 'signedOut'
  if (response.status === 413) throw 'tooLarge'
  const isStream = response.headers.get('content-type') === 'text/event-stream'
  const step = $('.step, .empty', parse(await (isStream ? follow(response, form) : response.text())))
  if (!step) throw 'unanswered'
  return step
}

/**
 * Shows the progress of many writes.
 * @type {(response: Response, form: Element) => Promise<string>}
 */
async function follow(response, form) {
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader()
  const bar = $('progress', form)
  let rest = ''
  for (let part; (part = (await reader?.read())?.value);) {
    const events = (rest + part).split('\n\n')
    rest = events.pop() ?? ''
    for (const event of events) {
      const data = JSON.parse(event.slice(event.indexOf('data:') + 5))
      if (event.startsWith('event: end')) return data.html
      bar?.removeAttribute('hidden')
      bar?.setAttribute('value', data)
    }
  }
  return ''
}

/** @type {(step: HTMLElement, form: HTMLFormElement) => unknown} */
function advance(step, form) {
  const problem = $('[data-problem]', step)
  if (problem && form.isConnected && (hasInputs(form) || form.closest('dialog'))) return refuse(form, problem).focus()
  const done = $('[data-done]', step)
  if (done) {
    reason = ''
    origin?.reset()
    for (const open of document.querySelectorAll('dialog')) open.close()
  }
  if (!done || done.hasAttribute('data-stay')) {
    const review = dialog('review')
    review.replaceChildren(step)
    if (!review.open) review.showModal()
    if ($('[data-chips]', step)) import('./edit.js').then(({ drawAll }) => drawAll())
    const field = /** @type {HTMLInputElement | null} */ ($('[name=_reason]:not([type=hidden])', step))
    if (field && !field.value) field.value = reason
    const refused = $('[aria-invalid]', step)
    if (refused) return refused.focus()
    if ($('.choices ~ .acts [name=_again]', step)) return $('h2', step)?.focus()
    return ($('[name=_typed], [name=_reason]:not([type=hidden])', step) ?? $('h2', step))?.focus({ preventScroll: true })
  }
  const next = $('[data-next]', step)?.getAttribute('href')
  if (!next || next === location.pathname) return say(done)
  sessionStorage.setItem('said', done.outerHTML)
  // The page of a removed object must not reload itself meanwhile.
  document.body.classList.add('leaving')
  location.assign(next)
}

on('submit', 'form[method=post][action*="/do/"]', async (/** @type {HTMLFormElement} */ form, /** @type {SubmitEvent} */ event) => {
  event.preventDefault()
  // An emergency rollback never waits for another request, and can be repeated without harm.
  if (document.body.classList.contains('busy') && !$('.full', form)) return
  if (!form.closest('#review') && origin !== form) [origin, reason] = [form, '']
  document.body.classList.add('busy')
  const slow = setTimeout(() => $('progress[value]', form) || complain('slow'), 3000)
  event.submitter?.classList.add('sending')
  try {
    const step = await post(form, event.submitter)
    for (const message of $$('#said, [data-message]')) if (message.textContent === $('#said')?.dataset.slow) message.replaceChildren()
    clear(form)
    advance(step, form)
  } catch (cause) {
    complain(typeof cause === 'string' ? cause : 'unanswered')
  } finally {
    clearTimeout(slow)
    event.submitter?.classList.remove('sending')
    document.body.classList.remove('busy')
  }
})

on('input', '#review [name=_reason]', (/** @type {HTMLInputElement} */ field) => (reason = field.value))

on('close', 'dialog', (/** @type {HTMLDialogElement} */ closed) => {
  if (closed.open) return
  // A result can contain a secret.
  if (closed.id === 'review') closed.replaceChildren()
  $('[data-message]', closed)?.remove()
  closed.querySelector('form')?.reset()
})

// An editor shows the effect of its draft in the element that `data-preview` names, and mistakes in JSON at once.
let draft = 0
on('input', 'form[data-edit], form:has([data-json])', (/** @type {HTMLFormElement} */ form, event) => {
  if (form.matches('[data-edit]')) form.dataset.dirty = ''
  const target = document.getElementById(form.dataset.preview ?? '')
  const isJSON = event.target instanceof Element && event.target.matches('[data-json]')
  clearTimeout(draft)
  const own = (draft = setTimeout(async () => {
    const step = (target || isJSON) && (await post(form, null).catch(() => null))
    if (!step || own !== draft || form.matches('[data-edit]:not([data-dirty])')) return
    const problem = $('[data-problem]', step)
    const field = problem && locate(form, problem)
    if (!problem || (isJSON && $('[data-json][aria-invalid]', form))) clear(form)
    if (problem && isJSON && field?.matches('[data-json]') && field.value) refuse(form, problem)
    target?.setAttribute('data-previewed', '')
    target?.replaceChildren($('[data-effect]', step) ?? '')
    form.dispatchEvent(new Event('panel:preview', { bubbles: true }))
  }, 150))
})

// The warnings, effects and approvals of a review are those of the chosen time and users.
let choice = 0
on('input', '#review :is([name=_when], [name=_at], [data-again] [name])', async (/** @type {HTMLInputElement} */ { form }) => {
  const own = ++choice
  const again = Object.assign(document.createElement('button'), { name: '_again' })
  const step = form && (await post(form, again).catch(() => null))
  if (!form || !step || own !== choice) return
  if (!$('[name=_seen]', step)) return $('[data-again] ~ [data-effect]', form)?.replaceChildren($('[data-problem]', step)?.textContent ?? '')
  for (const query of ['[data-effect]', '[data-approvers]', '.acts', '[name=_seen]']) $(query, form)?.replaceWith($(query, step) ?? '')
  show()
})

on('reset', 'form', (form) => {
  clear(form)
  delete form.dataset.dirty
  document.getElementById(form.dataset.preview ?? '')?.removeAttribute('data-previewed')
  setTimeout(show)
})

// A field in a closed section cannot show what is wrong with it.
document.addEventListener('invalid', ({ target }) => {
  for (const section of $$('details')) if (target instanceof Node && section.contains(target)) section.setAttribute('open', '')
}, true)

addEventListener('beforeunload', (event) => $('[data-dirty]') && event.preventDefault())

const said = sessionStorage.getItem('said')
sessionStorage.removeItem('said')
if (said) say(parse(said))
