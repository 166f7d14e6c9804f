import { create } from 'zustand'
import type { LoadedRun } from './openRun.ts'
import { mainSession } from './session.ts'
import { entryToUndo } from './undoHistory.ts'

/** The question of a "Try this" button. It stays on screen while the run or page that answers it is shown. */
export interface AskedQuestion {
  readonly question: string
  readonly answer?: string | undefined
  /** The ID or the kind of the outcome value that answers the question. */
  readonly measure?: string | undefined
  /** The name of the scenario or page that the button opened, or the time of the change that it made. */
  readonly target: string | number | undefined
  /** The URL path of the lesson, if the button opened another one. */
  readonly lessonPath?: string
}

export const useQuestionStore = create<{ readonly asked?: AskedQuestion | undefined }>()(() => ({}))

/** Returns the `target` that a question needs to be about the main run. A further change by the user ends a question. */
export function questionTargetOf({
  opened,
  undoHistory,
}: ReturnType<typeof mainSession.getState>): AskedQuestion['target'] {
  const entry = entryToUndo(undoHistory)
  return entry && entry.after.branch === opened?.branch ? entry.done_ms : opened?.source.builtIn
}

export function askedMeasureOf({ recording }: LoadedRun): string | undefined {
  const [{ asked }, session] = [useQuestionStore.getState(), mainSession.getState()]
  const isAboutRun = session.opened?.recording === recording && asked?.target === questionTargetOf(session)
  return isAboutRun ? asked?.measure : undefined
}
