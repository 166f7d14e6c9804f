import { Undo2 } from 'lucide-react'
import { entryToUndo } from '../../store/deeds.ts'
import { useSession } from '../../store/session.ts'
import picker from './pickers.module.css'
import { deedWords, undo } from './undo.ts'

/** Undoes the user's last action. Renders nothing if there is nothing to undo. */
export function UndoButton() {
  const deed = useSession((session) => entryToUndo(session.undoHistory))
  if (deed === undefined) return null
  return (
    <button
      type="button"
      className={picker.undo}
      aria-label="Undo"
      title={`Undo: ${deedWords(deed)} (Ctrl+Z)`}
      onClick={undo}
    >
      <Undo2 size={15} aria-hidden="true" />
    </button>
  )
}
