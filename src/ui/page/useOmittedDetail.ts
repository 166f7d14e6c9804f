import { sum } from 'd3-array'
import { useLayoutEffect } from 'react'
import type { HtmlElementRef } from '../hooks/useElementSize.ts'
import { useFontsLoaded } from '../hooks/useFontsLoaded.ts'
import { usePageBox } from './pageBox.ts'

/** The values of the attribute `data-detail`, in the order in which a crowded screen leaves them out. */
const DETAILS = ['explanation', 'column', 'row', 'figure', 'section'] as const
const ROUNDING_PX = 1
/** The sizes that an export tries, in percent. Smaller text would be unreadable in its picture. */
const EXPORT_ZOOM = { max: 100, min: 30, step: 2 } as const

/**
 * An audience cannot scroll, and cannot read smaller text. So on a page that must fit the screen, this hook hides the
 * details inside `content` until the rest fits. While data is hidden, the element with `data-omission-note` is shown.
 * The reader of an export can zoom, so an export first shrinks the content.
 */
export function useOmittedDetail(content: HtmlElementRef): void {
  const { isFixed, isExported } = usePageBox()
  useFontsLoaded()
  // Any render may change the content.
  useLayoutEffect(() => {
    const element = content.current
    if (!isFixed || element === null) return undefined
    let restore = omitDetailUntilContentFits(element, isExported)
    // This effect runs before those of the page's frame, which can still change the available space.
    const frame = requestAnimationFrame(() => {
      restore()
      restore = omitDetailUntilContentFits(element, isExported)
    })
    return () => {
      cancelAnimationFrame(frame)
      restore()
    }
  })
}

/** Returns a function that shows everything again. */
function omitDetailUntilContentFits(content: HTMLElement, mayShrink: boolean): () => void {
  const findAll = (selector: string) => [...content.querySelectorAll<HTMLElement>(selector)]
  const page = content.closest('main') ?? content
  const tables = findAll(':has(> table)')
  const [note] = findAll('[data-omission-note]')
  const data = findAll('tbody tr, [data-detail="section"]')
  const hidden = new Set<HTMLElement>()

  function setHidden(elements: readonly HTMLElement[], isHidden: boolean): void {
    for (const element of elements) {
      element.style.display = isHidden ? 'none' : ''
      if (isHidden) hidden.add(element)
      else hidden.delete(element)
    }
    if (note) note.hidden = !data.some((element) => hidden.has(element))
  }
  const measureExcessHeight = () => Math.max(0, page.scrollHeight - page.clientHeight - ROUNDING_PX)
  const measureExcess = () =>
    measureExcessHeight() + sum(tables, (table) => Math.max(0, table.scrollWidth - table.clientWidth - ROUNDING_PX))

  if (mayShrink)
    for (let zoom = EXPORT_ZOOM.max; zoom >= EXPORT_ZOOM.min && measureExcess() > 0; zoom -= EXPORT_ZOOM.step)
      content.style.zoom = `${zoom}%`

  // The first section holds the answer itself.
  const groups = DETAILS.map((detail) => findAll(`[data-detail="${detail}"]`).slice(detail === 'section' ? 1 : 0))
  const omitted: HTMLElement[][] = []
  for (const group of groups) {
    if (measureExcess() === 0) break
    setHidden(group, true)
    omitted.unshift(group)
  }
  // A later omission may have made an earlier one needless.
  const remaining = measureExcess()
  for (const group of omitted) {
    setHidden(group, false)
    if (measureExcess() > remaining) setHidden(group, true)
  }
  for (const row of findAll('tbody tr').reverse()) if (measureExcessHeight() > 0) setHidden([row], true)
  return () => {
    content.style.zoom = ''
    setHidden([...hidden], false)
  }
}
