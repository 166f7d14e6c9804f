import { useEffect, useEffectEvent } from 'react'
import { cancelDrag } from '../../store/hand.ts'

const SIDES: Readonly<Record<string, -1 | 1>> = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 }
/** The number of positions that an arrow key moves while Shift is held. */
const STRIDE = 10

/** While an item is being moved, the arrow keys, Enter and Escape control that item instead of the run. */
export function useHoldKeys(move: (side: -1 | 1) => void, letGo: () => void): void {
  const press = useEffectEvent((event: KeyboardEvent) => {
    const target = event.target as Element
    if (event.altKey || event.ctrlKey || event.metaKey || target.closest('dialog, [role=menu]')) return
    const side = SIDES[event.key]
    if (side !== undefined) for (let i = 0; i < (event.shiftKey ? STRIDE : 1); i++) move(side)
    else if (event.key === 'Escape') cancelDrag()
    else if (event.key === 'Enter' && target.closest('button, a') === null) letGo()
    else return
    event.preventDefault()
    event.stopPropagation()
  })
  useEffect(() => {
    const hear = (event: KeyboardEvent) => press(event)
    window.addEventListener('keydown', hear, true)
    return () => window.removeEventListener('keydown', hear, true)
  }, [])
}
