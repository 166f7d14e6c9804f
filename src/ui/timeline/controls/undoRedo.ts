import { NOTICE_UNTIL_PAGE_CHANGES, showInfoNotice } from '../../../store/notices.ts'
import { stopPlayback } from '../../../store/player/player.ts'
import { mainSession } from '../../../store/session/session.ts'
import type { UndoEntry } from '../../../store/session/undoHistory.ts'
import { describeUserAction } from '../actionText.ts'

/** Describes the user action of an undo entry: `crash 58`, `change to W`. */
export function describeUndoEntry({ change, before }: UndoEntry): string {
  if (typeof change === 'string') return `change to ${change}`
  const recording = before.tree.recording(before.branch)
  return change.map((action) => describeUserAction(action, before.protocol, recording)).join(', ')
}

/** Undoes the user's last action and shows a notice that names it. */
export function undoLastAction(): void {
  applyAndNotify('Undone', mainSession.getState().undo)
}

/** Redoes the action that was undone last and shows a notice that names it. */
export function redoLastAction(): void {
  applyAndNotify('Redone', mainSession.getState().redo)
}

function applyAndNotify(verb: string, move: () => UndoEntry | undefined): void {
  stopPlayback()
  const entry = move()
  if (entry === undefined) return
  const title = `${verb}: ${describeUndoEntry(entry)}`
  showInfoNotice(title, [], NOTICE_UNTIL_PAGE_CHANGES)
}
