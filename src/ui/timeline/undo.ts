import type { UndoEntry } from '../../store/deeds.ts'
import { useNotices } from '../../store/notices.ts'
import { usePlayer } from '../../store/player.ts'
import { useSession } from '../../store/session.ts'
import { actionWords } from './words.ts'

/** Describes the user action of an undo entry: `crash 58`, `change to W`. */
export function deedWords({ change, before }: UndoEntry): string {
  if (typeof change === 'string') return `change to ${change}`
  const recording = before.tree.recording(before.branch)
  return change.map((action) => actionWords(action, before.protocol, recording)).join(', ')
}

/** Undoes the user's last action and shows a notice that names it. */
export function undo(): void {
  change('Undone', useSession.getState().undo)
}

/** Redoes the action that was undone last and shows a notice that names it. */
export function redo(): void {
  change('Redone', useSession.getState().redo)
}

function change(word: string, move: () => UndoEntry | undefined): void {
  usePlayer.getState().seek(useSession.getState().opened?.cursor ?? 0)
  const deed = move()
  if (deed === undefined) return
  const title = `${word}: ${deedWords(deed)}`
  useNotices.getState().show({ kind: 'info', clearsOnNavigation: true, title, lines: [] })
}
