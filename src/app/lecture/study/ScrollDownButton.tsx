import { ArrowDown } from 'lucide-react'
import { useEffect, useState } from 'react'
import { BREAKPOINTS } from '../../../ui/breakpoints.ts'
import { useMediaQuery } from '../../../ui/hooks/useMediaQuery.ts'
import { usePrefersReducedMotion } from '../../../ui/hooks/usePrefersReducedMotion.ts'
import styles from './StudyFooter.module.css'

/** The app scrolls if it has a question or task. Otherwise the page scrolls, one of its main parts, or a node's beliefs. */
const SCROLL_AREAS = '#root > *, main, main > *, main > * > *, [data-belief-card]'
/** A smaller hidden part is only padding. */
const MIN_HIDDEN_PX = 16
/** The rest of the screen stays in view, because sticky bars cover a part of it. */
const SCROLLED_SHARE = 0.5

const hasContentBelow = (area: Element): boolean =>
  area.scrollHeight - area.clientHeight - area.scrollTop > MIN_HIDDEN_PX && getComputedStyle(area).overflowY === 'auto'

/** Says that the screen continues below the footer, because a phone shows no scroll bars. */
export function ScrollDownButton() {
  const isNarrow = useMediaQuery(BREAKPOINTS.narrow)
  const behavior = usePrefersReducedMotion() ? 'instant' : 'smooth'
  const [area, setArea] = useState<Element>()
  useEffect(() => {
    if (!isNarrow) return
    let frame = 0
    const update = () => {
      cancelAnimationFrame(frame)
      frame = requestAnimationFrame(() => setArea([...document.querySelectorAll(SCROLL_AREAS)].find(hasContentBelow)))
    }
    update()
    // No event reports that the content of a scroll area has grown.
    const observer = new MutationObserver(update)
    observer.observe(document.body, { subtree: true, childList: true, characterData: true })
    const listeners = new AbortController()
    for (const type of ['scroll', 'resize']) addEventListener(type, update, { capture: true, signal: listeners.signal })
    return () => {
      cancelAnimationFrame(frame)
      observer.disconnect()
      listeners.abort()
    }
  }, [isNarrow])
  if (!isNarrow || area === undefined) return null
  return (
    <button
      type="button"
      className={styles.scrollDown}
      // The keyboard scrolls by moving the focus, and would lose the focus when this button disappears.
      tabIndex={-1}
      onClick={() => area.scrollBy({ top: SCROLLED_SHARE * area.clientHeight, behavior })}
    >
      More below
      <ArrowDown size={14} strokeWidth={2.4} />
    </button>
  )
}
