import { useEffect, useEffectEvent } from 'react'
import { cancelDrag } from '../../../store/dragStore.ts'

const KEY_DIRECTIONS: Readonly<Record<string, -1 | 1>> = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 }
/** The number of positions that an arrow key moves while Shift is held. */
const SHIFT_STEPS = 10

/** While an item is being moved, the arrow keys, Enter and Escape control that item instead of the run. */
export function useDragKeys(move: (side: -1 | 1) => void, drop: () => void): void {
  const handleKeyDown = useEffectEvent((event: KeyboardEvent) => {
    const target = event.target as Element
    if (event.altKey || event.ctrlKey || event.metaKey || target.closest('dialog, [role=menu]')) return
    const side = KEY_DIRECTIONS[event.key]
    if (side !== undefined) for (let i = 0; i < (event.shiftKey ? SHIFT_STEPS : 1); i++) move(side)
    else if (event.key === 'Escape') cancelDrag()
    else if (event.key === 'Enter' && target.closest('button, a') === null) drop()
    else return
    event.preventDefault()
    event.stopPropagation()
  })
  useEffect(() => {
    const listener = (event: KeyboardEvent) => handleKeyDown(event)
    window.addEventListener('keydown', listener, true)
    return () => window.removeEventListener('keydown', listener, true)
  }, [])
}
