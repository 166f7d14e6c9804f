import { ArrowLeft, ArrowRight } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { cancelDrag } from '../../../store/dragStore.ts'
import { Button } from '../../controls/Button.tsx'
import type { HtmlElementRef } from '../../hooks/useElementSize.ts'
import styles from './FigureDragController.module.css'

interface MoveItemToolbarProps {
  title: string
  box: HtmlElementRef
  onMove(side: -1 | 1): void
  onApply(): void
}

/**
 * Buttons that move an item without dragging, after the move was started from a menu. When the toolbar closes, the
 * figure gets the focus.
 */
export function MoveWithoutDraggingToolbar({ title, box, onMove, onApply }: MoveItemToolbarProps) {
  const bar = useRef<HTMLDivElement>(null)
  useEffect(() => {
    const figure = box.current
    bar.current?.focus()
    return () => {
      if (document.activeElement === document.body) figure?.focus({ preventScroll: true })
    }
  }, [box])
  return (
    <div
      ref={bar}
      className={styles.bar}
      role="toolbar"
      tabIndex={-1}
      aria-label={`${title}: use the arrow keys to move, Enter to apply, Escape to cancel`}
      onBlur={({ currentTarget, relatedTarget }) => {
        if (relatedTarget !== null && !currentTarget.contains(relatedTarget)) cancelDrag()
      }}
    >
      <Button aria-label="Move back" onClick={() => onMove(-1)}>
        <ArrowLeft size={16} />
      </Button>
      <Button aria-label="Move forward" onClick={() => onMove(1)}>
        <ArrowRight size={16} />
      </Button>
      <Button onClick={onApply}>
        Apply <kbd>Enter</kbd>
      </Button>
      <Button onClick={cancelDrag}>
        Cancel <kbd>Esc</kbd>
      </Button>
    </div>
  )
}
