import { useEffect, useState } from 'react'
import { MARKS, type Mark } from './light.ts'

const WORDS = '[data-term], [data-testid="narration"] [data-mention]'
const POINTABLE = `${WORDS}, button[data-mention], ${MARKS}`

const markAt = ({ target }: Event, selector: string) =>
  (target instanceof Element && target.closest<Mark>(selector)) || undefined

/**
 * Returns the hovered or focused element, or the text that the user pinned with a click or tap. Resets when `resetKey`
 * changes.
 */
export function usePointed(moment: unknown) {
  const [over, setOver] = useState<Mark>()
  const [held, setHeld] = useState<Mark>()
  // biome-ignore lint/correctness/useExhaustiveDependencies: another sentence stands under the pointer then
  useEffect(() => {
    const listening = new AbortController()
    const { signal } = listening
    const release = () => {
      setOver(undefined)
      setHeld(undefined)
    }
    const move = (event: PointerEvent) => setOver(event.buttons === 0 ? markAt(event, POINTABLE) : undefined)
    const click = (event: MouseEvent) => {
      const words = markAt(event, WORDS)
      setHeld((old) => (old === words ? undefined : words))
      setOver(words ? undefined : markAt(event, POINTABLE))
    }
    document.addEventListener('pointermove', move, { signal })
    document.addEventListener('click', click, { signal })
    document.addEventListener('focusin', (event) => setOver(markAt(event, POINTABLE)), { signal })
    document.addEventListener('keydown', ({ key }) => key === 'Escape' && release(), { signal })
    return () => {
      listening.abort()
      release()
    }
  }, [moment])
  return { mark: held ?? over, isHeld: held !== undefined }
}
