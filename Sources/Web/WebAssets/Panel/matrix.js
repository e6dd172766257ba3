// Selects whole rows and columns of the feature matrix.
import { on } from './dom.js'

/**
 * The checkboxes of the row or the column of a heading's checkbox.
 * @param {HTMLInputElement} heading
 */
function cells(heading) {
  const column = (heading.closest('th')?.cellIndex ?? 0) + 1
  const [parent, query] = heading.dataset.select === 'row' ? ['tr', 'td'] : ['table', `td:nth-child(${column})`]
  return /** @type {HTMLInputElement[]} */ ([...(heading.closest(parent)?.querySelectorAll(`${query} input`) ?? [])])
}

on('change', '[data-matrix] input', (/** @type {HTMLInputElement} */ box) => {
  if (box.dataset.select) for (const cell of cells(box)) cell.checked = box.checked
  for (const heading of box.form?.querySelectorAll('input') ?? []) {
    if (heading.dataset.select) heading.checked = cells(heading).every((cell) => cell.checked)
  }
})
