import { useEffect, useState } from 'react'
import { useSessionStore } from '../../store/session/session.ts'
import { HIGHLIGHTABLE_ELEMENT_SELECTOR, type HighlightableElement } from './highlightRelated.ts'

const PINNABLE_SELECTOR = '[data-term], [data-testid="narration"] [data-mention]'
const HOVERABLE_SELECTOR = `${PINNABLE_SELECTOR}, button[data-mention], ${HIGHLIGHTABLE_ELEMENT_SELECTOR}`

const findClosest = ({ target }: Event, selector: string) =>
  (target instanceof Element && target.closest<HighlightableElement>(selector)) || undefined

/** Returns the hovered or focused element, or the text that the user pinned with a click or tap. */
export function useHoveredElement() {
  const session = useSessionStore()
  const [hovered, setHovered] = useState<HighlightableElement>()
  const [pinned, setPinned] = useState<HighlightableElement>()
  useEffect(() => {
    const controller = new AbortController()
    const { signal } = controller
    const release = () => {
      setHovered(undefined)
      setPinned(undefined)
    }
    const move = (event: PointerEvent) => {
      // A user with a screen magnifier moves the pointer onto the definition to read it.
      if (findClosest(event, '[data-explains]')) return
      setHovered(event.buttons === 0 ? findClosest(event, HOVERABLE_SELECTOR) : undefined)
    }
    const click = (event: MouseEvent) => {
      const clickedText = findClosest(event, PINNABLE_SELECTOR)
      setPinned((old) => (old === clickedText ? undefined : clickedText))
      setHovered(clickedText ? undefined : findClosest(event, HOVERABLE_SELECTOR))
    }
    document.addEventListener('pointermove', move, { signal })
    document.addEventListener('click', click, { signal })
    document.addEventListener('focusin', (event) => setHovered(findClosest(event, HOVERABLE_SELECTOR)), { signal })
    document.addEventListener('keydown', ({ key }) => key === 'Escape' && release(), { signal })
    const readEvent = () => {
      const { opened } = session.getState()
      return opened?.frame.last ?? opened?.recording
    }
    let event = readEvent()
    // A new step puts a different sentence under the pointer.
    const unsubscribe = session.subscribe(() => {
      if (event !== readEvent()) release()
      event = readEvent()
    })
    return () => {
      controller.abort()
      unsubscribe()
    }
  }, [session])
  return { mark: pinned ?? hovered, isHeld: pinned !== undefined }
}
