import { create } from 'zustand'
import { leaveLecture, useLecture } from '../../store/lecture.ts'
import type { OpenRun } from '../../store/opened.ts'
import { usePreferences } from '../../store/preferences.ts'
import { useSession } from '../../store/session.ts'
import { useView } from '../../store/view.ts'
import { openBuiltIn } from '../useLink.ts'
import { PARTS, type Part, RUN } from './parts.ts'

interface FirstMinute {
  /** The furthest step that the user has reached, or undefined if the tour is not active. */
  readonly reached: number | undefined
  /** The parts that the current step revealed. */
  readonly fresh: readonly Part[]
}

const OVER: FirstMinute = { reached: undefined, fresh: [] }

export const useFirstMinute = create<FirstMinute>()(() => OVER)

export const isFirstMinute = () => useFirstMinute.getState().reached !== undefined

/** Ends the introductory tour and reveals the whole page. */
export function endFirstMinute(): void {
  useFirstMinute.setState(OVER)
}

/** Restarts the introductory tour. */
export function startFirstMinute(): void {
  leaveLecture()
  useView.getState().present(false)
  usePreferences.setState({ isNewcomer: true })
  openBuiltIn('chord', RUN)
}

/**
 * Starts the tour when a new user opens the tour's scenario, and advances it with each step. Returns a cleanup
 * function.
 */
export function watchFirstMinute(): () => void {
  let before: OpenRun | undefined
  const follow = () => {
    const { opened } = useSession.getState()
    const { page, presenting } = useView.getState()
    if (opened === undefined || page !== undefined) return endFirstMinute()
    const { scenario, source, branch, cursor } = opened
    const [hasMoved, isOther] = [cursor !== before?.cursor, scenario !== before?.scenario]
    before = opened
    const isRun = source.builtIn === RUN && branch === 0 && !presenting
    const { reached } = useFirstMinute.getState()
    const { isNewcomer } = usePreferences.getState()
    if (!isRun || useLecture.getState().lecture !== undefined) endFirstMinute()
    else if (isNewcomer && cursor === 0) useFirstMinute.setState({ reached: 0, fresh: [] })
    else if (reached !== undefined && hasMoved) goOn(reached, cursor)
    // The tour is shown only once, and never to a user who started with another run.
    if (isNewcomer && (isOther || isFirstMinute())) usePreferences.setState({ isNewcomer: false })
  }
  const stops = [useSession, useView, useLecture, usePreferences].map((store) => store.subscribe(follow))
  return () => {
    for (const stop of stops) stop()
  }
}

function goOn(reached: number, cursor: number): void {
  const isOver = PARTS.every(({ at }) => at <= reached)
  const fresh = PARTS.filter(({ at }) => at > reached && at === cursor)
  useFirstMinute.setState(isOver ? OVER : { reached: Math.max(reached, cursor), fresh })
}
