import { GripVertical } from 'lucide-react'
import { type KeyboardEvent, type PointerEvent, useRef } from 'react'
import { flushSync } from 'react-dom'
import { VERTICAL_ARROW_DIRECTIONS } from '../../../../ui/verticalArrowKeys.ts'
import { moveDraftItemToTarget, moveDraftItemUpOrDown } from '../editorActions.ts'
import { selectDraftItem } from '../editorStore.ts'
import type { DraftDropTarget } from '../model/draftEdits.ts'
import type { DraftItemId } from '../model/lectureDraft.ts'
import styles from './DragHandle.module.css'

/** The pointer must move this far to start a drag. A shorter movement counts as a click. */
const MIN_DRAG_PX = 5
/** Dragging this close to the edge of a list scrolls the list. */
const SCROLL_MARGIN_PX = 40
const SCROLL_STEP_PX = 10

interface Props {
  readonly id: DraftItemId
  readonly name: string
  /** Selects the elements that accept the item. Each has a `data-item` attribute with its own id. */
  readonly dropSelector: string
  readonly tabIndex: number
}

interface Drag {
  readonly startY: number
  y: number
  row?: HTMLElement
  target?: DraftDropTarget
}

/** Moves an item by dragging with a mouse or a finger, or with the up and down arrow keys. */
export function DragHandle({ id, name, dropSelector, tabIndex }: Props) {
  const drag = useRef<Drag>(undefined)

  function start({ currentTarget: handle, pointerId, clientY, button }: PointerEvent<HTMLElement>) {
    if (button !== 0) return
    handle.setPointerCapture(pointerId)
    const started: Drag = { startY: clientY, y: clientY }
    drag.current = started
    // Runs in every frame, so that the list keeps scrolling while the pointer rests at its edge.
    const scroll = () => {
      if (drag.current !== started || !handle.isConnected) return
      if (started.row !== undefined) {
        scrollNearEdge(handle.closest('[data-scrolls-on-drag]'), started.y)
        markDropTarget(started, dropSelector)
      }
      requestAnimationFrame(scroll)
    }
    scroll()
  }

  function move({ clientY }: PointerEvent) {
    if (drag.current === undefined) return
    drag.current.y = clientY
    if (Math.abs(clientY - drag.current.startY) >= MIN_DRAG_PX) markDropTarget(drag.current, dropSelector)
  }

  function end(shouldDrop: boolean) {
    const { row, target } = drag.current ?? {}
    drag.current = undefined
    row?.removeAttribute('data-drop')
    if (shouldDrop && target !== undefined) moveDraftItemToTarget(id, target)
  }

  function handleKey(event: KeyboardEvent) {
    if (event.key === 'Escape') end(false)
    const direction = VERTICAL_ARROW_DIRECTIONS[event.key]
    if (direction === undefined) return
    event.preventDefault()
    // A row loses the focus when it moves in the DOM. So render the move at once, and then focus the handle again.
    flushSync(() => moveDraftItemUpOrDown(id, direction))
    document.querySelector<HTMLElement>(`[data-handle="${id}"]`)?.focus()
  }

  return (
    <button
      type="button"
      className={styles.handle}
      data-handle={id}
      tabIndex={tabIndex}
      aria-label={`Move ${name}`}
      title="Drag, or press the up and down arrow keys"
      onClick={() => selectDraftItem(id)}
      onKeyDown={handleKey}
      onPointerDown={start}
      onPointerMove={move}
      onPointerUp={() => end(true)}
      onPointerCancel={() => end(false)}
    >
      <GripVertical size={18} />
    </button>
  )
}

function markDropTarget(drag: Drag, dropSelector: string): void {
  const rows = [...document.querySelectorAll<HTMLElement>(dropSelector)]
  const row = rows.find((candidate) => drag.y < candidate.getBoundingClientRect().bottom) ?? rows.at(-1)
  if (row === undefined) return
  const { top, height } = row.getBoundingClientRect()
  drag.row?.removeAttribute('data-drop')
  drag.row = row
  drag.target = { id: row.dataset.item ?? '', side: drag.y < top + height / 2 ? 'before' : 'after' }
  row.dataset.drop = drag.target.side
}

function scrollNearEdge(list: Element | null, y: number): void {
  if (list === null) return
  const { top, bottom } = list.getBoundingClientRect()
  if (y < top + SCROLL_MARGIN_PX) list.scrollTop -= SCROLL_STEP_PX
  else if (y > bottom - SCROLL_MARGIN_PX) list.scrollTop += SCROLL_STEP_PX
}

/** Returns the props of the button that selects a row. The up and down arrow keys select its neighbors. */
export function getSelectRowButtonProps(
  id: DraftItemId,
  isSelected: boolean,
  listIdsOfRows: () => readonly DraftItemId[],
) {
  return {
    'data-select': id,
    'aria-current': isSelected,
    'aria-describedby': 'outline-keys',
    tabIndex: isSelected ? 0 : -1,
    onClick: () => selectDraftItem(id),
    onKeyDown(event: KeyboardEvent) {
      const direction = VERTICAL_ARROW_DIRECTIONS[event.key]
      const ids = listIdsOfRows()
      const next = direction && ids[ids.indexOf(id) + direction]
      if (next === undefined) return
      event.preventDefault()
      selectDraftItem(next)
      document.querySelector<HTMLElement>(`[data-select="${next}"]`)?.focus()
    },
  }
}
