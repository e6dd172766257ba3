// Creates or uses a passkey, and posts the authenticator's response. The node supplies all options.

/** @param {string} text base64url */
const bytes = (text) => Uint8Array.from(atob(text.replace(/-/g, '+').replace(/_/g, '/')), (letter) => letter.charCodeAt(0))

/** @param {ArrayBuffer | null} buffer */
const text = (buffer) =>
  btoa(String.fromCharCode(...new Uint8Array(buffer ?? new ArrayBuffer(0)))).replace(/\+/g, '-').replace(/\//g, '_').replace(/=/g, '')

/**
 * Runs the ceremony that the options describe, and returns the fields of its response.
 * @param {any} options
 */
async function ask(options) {
  options.challenge = bytes(options.challenge)
  for (const named of options.user ? [options.user, ...options.excludeCredentials] : []) named.id = bytes(named.id)
  const credential = await navigator.credentials[options.user ? 'create' : 'get']({ publicKey: options })
  const { response, rawId } = /** @type {PublicKeyCredential} */ (credential)
  // Password managers return plain objects, without the classes and methods of the browser.
  if (options.user) {
    const { clientDataJSON, attestationObject } = /** @type {AuthenticatorAttestationResponse} */ (response)
    return { client_data: clientDataJSON, proof: attestationObject }
  }
  const { clientDataJSON, authenticatorData, signature, userHandle } = /** @type {AuthenticatorAssertionResponse} */ (response)
  return { client_data: clientDataJSON, authenticator_data: authenticatorData, proof: signature, id: rawId, handle: userHandle }
}

/**
 * Says why there is no passkey, and unfolds the password.
 * @type {(form: HTMLFormElement, reason: string) => void}
 */
function explain(form, reason) {
  form.querySelector('output')?.replaceChildren(form.dataset[reason] ?? '')
  document.querySelector('[data-fallback]')?.setAttribute('open', '')
}

/** @param {HTMLFormElement} form */
async function send(form) {
  const body = new URLSearchParams({ code: `${new FormData(form).get('code') ?? ''}` })
  const options = await fetch(form.dataset.passkey ?? '', { method: 'POST', body }).then((answer) => answer.json()).catch(() => null)
  if (!options) return explain(form, 'unanswered')
  try {
    for (const [name, value] of Object.entries(await ask(options))) {
      form.append(Object.assign(document.createElement('input'), { type: 'hidden', name, value: text(value ?? null) }))
    }
    form.submit()
  } catch (error) {
    explain(form, /** @type {Error | undefined} */ (error)?.name === 'InvalidStateError' ? 'known' : 'failed')
  }
}

const form = document.querySelector('form[data-passkey]')
if (form instanceof HTMLFormElement) {
  const isSupported = 'PublicKeyCredential' in window
  if (!isSupported) explain(form, 'unsupported')
  form.addEventListener('submit', (event) => {
    event.preventDefault()
    if (isSupported) send(form)
  })
}
