import { type ReactNode, useMemo } from 'react'
import type { KeyStepWithStepNumber } from '../../scene/keyStepClaims.ts'
import {
  applyViewTogglesOfKeyStep,
  findDisplayedKeyStep,
  getRunWithMessageInFlight,
} from '../../store/player/keyStepDisplay.ts'
import { usePlayer } from '../../store/player/player.ts'
import { deriveReadOnlyStore } from '../../store/runStore.ts'
import { SessionStoreContext, useLoadedRun, useSessionStore } from '../../store/session/session.ts'
import { useViewStore, ViewStoreContext } from '../../store/view.ts'

function useDisplayedKeyStep(): KeyStepWithStepNumber | undefined {
  const opened = useLoadedRun()
  const steppingMode = usePlayer((player) => player.steppingMode)
  const targetKeyStep = usePlayer((player) => player.targetKeyStep)
  return opened && findDisplayedKeyStep(opened, { steppingMode, targetKeyStep })
}

/** Makes its children see the view with the current key step's `show` applied. The user's settings do not change. */
export function KeyStepTogglesProvider({ children }: { children: ReactNode }) {
  const userView = useViewStore()
  const show = useDisplayedKeyStep()?.definition.show
  const view = useMemo(
    () => (show ? deriveReadOnlyStore(userView, (state) => applyViewTogglesOfKeyStep(state, show)) : userView),
    [userView, show],
  )
  return <ViewStoreContext value={view}>{children}</ViewStoreContext>
}

/** At an `in_flight` key step, makes its children see the run with the step's message still in flight. */
export function MessageInFlightProvider({ children }: { children: ReactNode }) {
  const run = useSessionStore()
  const keyStep = useDisplayedKeyStep()
  const pausedStep = keyStep?.definition.in_flight ? keyStep.step : undefined
  const session = useMemo(
    () =>
      pausedStep === undefined
        ? run
        : deriveReadOnlyStore(run, (state) =>
            state.opened?.cursor === pausedStep ? { ...state, opened: getRunWithMessageInFlight(state.opened) } : state,
          ),
    [run, pausedStep],
  )
  return <SessionStoreContext value={session}>{children}</SessionStoreContext>
}
