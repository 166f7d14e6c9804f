import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { SessionSnapshot } from './openRun.ts'

/** A user's action or edit that can be undone. */
export interface UndoEntry {
  /** The actions, or the name of the parameter that was changed. */
  readonly change: readonly ScenarioAction[] | string
  readonly before: SessionSnapshot
  readonly after: SessionSnapshot
  readonly done_ms: number
}

/** The user's changes since the scenario was opened. The entries from `position` on have been undone. */
export interface UndoHistory {
  readonly entries: readonly UndoEntry[]
  readonly position: number
}

export const EMPTY_UNDO_HISTORY: UndoHistory = { entries: [], position: 0 }

const MAX_UNDO_ENTRIES = 100

/**
 * Changes to the same parameter within this time merge into one undo entry, because dragging a slider causes many
 * changes.
 */
export const UNDO_MERGE_WINDOW_ms = 1000

/**
 * The label of the undo entry for an edit in a code editor. Consecutive code edits merge into one entry, however much
 * time lies between them, because the editor has its own, finer undo history.
 */
export const UNDO_LABEL_FOR_CODE_EDITS = 'the code'

/** Returns the latest entry that has not been undone. */
export function entryToUndo({ entries, position }: UndoHistory): UndoEntry | undefined {
  return entries[position - 1]
}

/** Returns the most recently undone entry. */
export function entryToRedo({ entries, position }: UndoHistory): UndoEntry | undefined {
  return entries[position]
}

/** Returns the history with a new entry. Discards the entries that could have been redone. */
export function pushUndoEntry(history: UndoHistory, entry: UndoEntry): UndoHistory {
  const last = entryToUndo(history)
  const shouldMerge =
    typeof entry.change === 'string' &&
    last?.change === entry.change &&
    (entry.change === UNDO_LABEL_FOR_CODE_EDITS || entry.done_ms - last.done_ms < UNDO_MERGE_WINDOW_ms)
  const kept = history.entries.slice(0, shouldMerge ? history.position - 1 : history.position)
  const list = [...kept, shouldMerge ? { ...entry, before: last.before } : entry].slice(-MAX_UNDO_ENTRIES)
  return { entries: list, position: list.length }
}

/** Returns the history in which Undo and Redo lead back to `snapshot` instead of the current state. */
export const replaceCurrentSnapshot = ({ entries, position }: UndoHistory, snapshot: SessionSnapshot): UndoHistory => ({
  position,
  entries: entries.map((entry, i) =>
    i === position - 1 ? { ...entry, after: snapshot } : i === position ? { ...entry, before: snapshot } : entry,
  ),
})

/** Returns the state before the first entry, followed by the state after each entry. */
export function snapshotsInUndoHistory({ entries }: UndoHistory): readonly SessionSnapshot[] {
  const [first] = entries
  return first === undefined ? [] : [first.before, ...entries.map(({ after }) => after)]
}
