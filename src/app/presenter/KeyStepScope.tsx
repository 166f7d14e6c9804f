import { type ReactNode, useMemo } from 'react'
import {
  applyViewTogglesOfKeyStep,
  findTogglesOfScreen,
  rewindRunToShowMessageInFlight,
  showsMessageInFlight,
} from '../../store/player/keyStepDisplay.ts'
import { usePlayer } from '../../store/player/player.ts'
import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'
import { combineReadOnlyStores } from '../../store/runStore.ts'
import { SessionStoreContext, useSessionStore } from '../../store/session/session.ts'
import { useViewStore, ViewStoreContext } from '../../store/view.ts'

/**
 * Applies the current key step's display options (its `show` field) to the child components, without changing the
 * user's own view settings.
 */
export function KeyStepTogglesProvider({ children }: { children: ReactNode }) {
  const [session, userView] = [useSessionStore(), useViewStore()]
  const view = useMemo(() => {
    const readInputs = () => {
      const { opened } = session.getState()
      return [userView.getState(), opened && findTogglesOfScreen(opened, usePlayer.getState())] as const
    }
    const sources = [userView, session, usePlayer, useCurrentLectureStopStore]
    return combineReadOnlyStores(sources, readInputs, applyViewTogglesOfKeyStep)
  }, [session, userView])
  return <ViewStoreContext value={view}>{children}</ViewStoreContext>
}

/** If the current key step sets `in_flight`, the child components see the step's message before it is delivered. */
export function SessionBeforeDeliveryProvider({ children }: { children: ReactNode }) {
  const run = useSessionStore()
  const session = useMemo(() => {
    const readInputs = () => {
      const state = run.getState()
      return [state, state.opened !== undefined && showsMessageInFlight(state.opened, usePlayer.getState())] as const
    }
    return combineReadOnlyStores([run, usePlayer], readInputs, (state, isRewound) =>
      isRewound && state.opened ? { ...state, opened: rewindRunToShowMessageInFlight(state.opened) } : state,
    )
  }, [run])
  return <SessionStoreContext value={session}>{children}</SessionStoreContext>
}
