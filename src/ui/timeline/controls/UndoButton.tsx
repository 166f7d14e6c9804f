import { Undo2 } from 'lucide-react'
import { useSession } from '../../../store/session/session.ts'
import { entryToUndo } from '../../../store/session/undoHistory.ts'
import picker from './pickers.module.css'
import { describeUndoEntry, undoLastAction } from './undoRedo.ts'

/** Undoes the user's last action. Renders nothing if there is nothing to undo. */
export function UndoButton() {
  const entry = useSession((session) => entryToUndo(session.undoHistory))
  if (entry === undefined) return null
  return (
    <button
      type="button"
      className={picker.undo}
      aria-label="Undo"
      title={`Undo: ${describeUndoEntry(entry)} (Ctrl+Z)`}
      onClick={undoLastAction}
    >
      <Undo2 size={15} aria-hidden="true" />
    </button>
  )
}
