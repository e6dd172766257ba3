// Shows the values under the pointer in all charts that share a time axis.
// The values come from the chart's table at each move, so they follow live updates.

/** @param {Element} plot */
const rowsOf = (plot) => [...(plot.parentElement?.querySelector('tbody')?.rows ?? [])]

/**
 * @param {Element} plot
 * @param {HTMLTableRowElement} row
 * @param {number} share The row's place on the time axis, from 0 to 1.
 */
function showTip(plot, row, share) {
  const tip = plot.appendChild(document.createElement('div'))
  tip.className = share > 0.5 ? 'tip left' : 'tip'
  tip.dataset.keep = ''
  tip.ariaHidden = 'true'
  tip.textContent = [...row.cells].map((cell) => cell.textContent).join('   ')
  tip.style.left = `${share * 100}%`
}

/** @param {PointerEvent} event */
function point(event) {
  for (const tip of document.querySelectorAll('[data-plot] > .tip')) tip.remove()
  const own = event.target instanceof Element && event.target.closest('[data-plot]')
  if (!own) return
  const last = rowsOf(own).length - 1
  if (last < 1) return
  const box = own.getBoundingClientRect()
  const index = Math.round(Math.min(1, Math.max(0, (event.clientX - box.left) / box.width)) * last)
  for (const plot of document.querySelectorAll('[data-plot]')) {
    const rows = rowsOf(plot)
    if (rows.length === last + 1) showTip(plot, rows[index], index / last)
  }
}

document.addEventListener('pointermove', point)
document.addEventListener('pointerdown', point)
