// Shows a colour and a logo in the previews before they are saved.
import { $, $$, on } from './dom.js'

/**
 * The relative luminance (WCAG) of a painted colour.
 * @type {(query: string, property: string) => number}
 */
function luminance(query, property) {
  const [element, canvas] = [$(query), document.createElement('canvas').getContext('2d')]
  if (!element || !canvas) return 0
  canvas.fillStyle = getComputedStyle(element).getPropertyValue(property)
  canvas.fillRect(0, 0, 1, 1)
  const [red, green, blue] = [...canvas.getImageData(0, 0, 1, 1).data]
    .map((byte) => (byte <= 10 ? byte / 255 / 12.92 : ((byte / 255 + 0.055) / 1.055) ** 2.4))
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue
}

on('input', '.colour input', (/** @type {HTMLInputElement} */ input) => {
  if (!input.validity.valid) return
  const digits = (input.value || input.placeholder).replace('#', '')
  const colour = `#${digits.length === 3 ? digits.replace(/./g, '$&$&') : digits}`
  for (const other of input.parentElement?.querySelectorAll('input') ?? []) if (other !== input) other.value = colour
  for (const preview of $$('.preview')) preview.style.setProperty('--brand', colour)
  const [light, dark] = ['.preview[data-theme=light]', '.preview[data-theme=dark]']
  const pairs = [[`${light} .go`, `${light} .go`], [`${light} [data-accent]`, light], [`${dark} [data-accent]`, dark]]
  pairs.forEach(([text, ground], index) => {
    const ratio = (luminance(text, 'color') + 0.05) / (luminance(ground, 'background-color') + 0.05)
    const shown = Math.max(ratio, 1 / ratio).toFixed(1)
    $$('[data-ratio]')[index].textContent = shown.replace('.', $('.ratios')?.dataset.decimalSign ?? '.')
  })
})

/**
 * Decodes a file as an image, in which an SVG cannot run script.
 * @param {Blob} file
 */
async function decode(file) {
  const image = Object.assign(new Image(), { alt: '' })
  const reader = new FileReader()
  await new Promise((resolve) => Object.assign(reader, { onloadend: resolve }).readAsDataURL(file))
  image.src = `${reader.result}`
  return image.decode().then(() => image, () => null)
}

/**
 * The sharpest copy of an image within a size.
 * @type {(image: HTMLImageElement, bytes: number) => Promise<File | null>}
 */
async function shrink(image, bytes) {
  for (const density of [4, 3, 2, 1]) {
    const scale = density * Math.min(24 / image.height, 160 / image.width)
    const canvas = document.createElement('canvas')
    canvas.width = Math.ceil(image.width * scale)
    canvas.height = Math.ceil(image.height * scale)
    const context = canvas.getContext('2d')
    if (!context) break
    context.imageSmoothingQuality = 'high'
    context.drawImage(image, 0, 0, canvas.width, canvas.height)
    /** @type {Blob | null} */
    const copy = await new Promise((resolve) => canvas.toBlob(resolve, 'image/webp', 0.92))
    if (copy && copy.size <= bytes) return new File([copy], copy.type.replace('image/', 'logo.'), { type: copy.type })
  }
  return null
}

/**
 * Replaces the chosen file, unless another one was chosen meanwhile.
 * @type {(input: HTMLInputElement, file: File, copy: File) => void}
 */
function replace(input, file, copy) {
  const transfer = new DataTransfer()
  transfer.items.add(copy)
  if (input.files?.[0] === file) input.files = transfer.files
}

// A file that cannot be decoded is sent as it is, and the server explains the problem.
on('change', '[name=logo]', async (/** @type {HTMLInputElement} */ input) => {
  const [file, bytes] = [input.files?.[0], Number(input.dataset.bytesMax)]
  const image = file && (await decode(file))
  if (!file || !image) return
  const copy = file.size > bytes && (await shrink(image, bytes).catch(() => null))
  if (copy) replace(input, file, copy)
  for (const place of $$('.preview .brand')) place.replaceChildren(image.cloneNode())
})

on('reset', '#branding', () => $$('.preview').forEach((preview) => preview.style.removeProperty('--brand')))
