import { create } from 'zustand'
import { usePreferences } from '../../store/preferences.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { getRunOfMainSession, mainSession } from '../../store/session/session.ts'
import { mainView, setPresenterMode } from '../../store/view.ts'
import { combineCleanups } from '../../ui/dom/listenToWindow.ts'
import { leaveLecture, useLecture } from '../lecture/lectureStore.ts'
import { openBuiltInScenario } from '../routing/links.ts'
import { INTRO_TOUR_ITEMS, type IntroTourItem, TOUR_SCENARIO } from './tourParts.ts'

interface TourState {
  /** The furthest step that the user has reached, or undefined if the tour is not active. */
  readonly reached: number | undefined
  /** The parts that the current step revealed. */
  readonly fresh: readonly IntroTourItem[]
}

const INACTIVE: TourState = { reached: undefined, fresh: [] }

export const useTour = create<TourState>()(() => INACTIVE)

export const isTourActive = () => useTour.getState().reached !== undefined

/** Ends the introductory tour and reveals the whole page. */
export function endTour(): void {
  useTour.setState(INACTIVE)
}

/** Restarts the introductory tour. */
export function startTour(): void {
  leaveLecture()
  setPresenterMode(false)
  usePreferences.setState({ isNewcomer: true })
  openBuiltInScenario('chord', TOUR_SCENARIO)
}

/**
 * Starts the tour when a new user opens the tour's scenario, and advances it with each step. Returns a cleanup
 * function.
 */
export function syncTourWithSession(): () => void {
  let before: LoadedRun | undefined
  const update = () => {
    const opened = getRunOfMainSession()
    const { page, presenting } = mainView.getState()
    if (opened === undefined || page !== undefined) return endTour()
    const { scenario, source, branch, cursor } = opened
    const [hasMoved, isOther] = [cursor !== before?.cursor, scenario !== before?.scenario]
    before = opened
    const isTourRun = source.builtIn === TOUR_SCENARIO && branch === 0 && !presenting
    const { reached } = useTour.getState()
    const { isNewcomer } = usePreferences.getState()
    if (!isTourRun || useLecture.getState().isActive) endTour()
    else if (isNewcomer && cursor === 0) useTour.setState({ reached: 0, fresh: [] })
    else if (reached !== undefined && hasMoved) advanceTour(reached, cursor)
    // The tour is shown only once, and never to a user who started with another run.
    if (isNewcomer && (isOther || isTourActive())) usePreferences.setState({ isNewcomer: false })
  }
  return combineCleanups(...[mainSession, mainView, useLecture, usePreferences].map((store) => store.subscribe(update)))
}

function advanceTour(reached: number, cursor: number): void {
  const isOver = INTRO_TOUR_ITEMS.every(({ at }) => at <= reached)
  const fresh = INTRO_TOUR_ITEMS.filter(({ at }) => at > reached && at === cursor)
  useTour.setState(isOver ? INACTIVE : { reached: Math.max(reached, cursor), fresh })
}
