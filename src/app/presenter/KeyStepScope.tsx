import { type ReactNode, useMemo } from 'react'
import type { LocatedKeyStep } from '../../scene/keyStepClaims.ts'
import {
  applyKeyStepSwitches,
  findDisplayedKeyStep,
  pauseWithMessageInFlight,
} from '../../store/player/keyStepDisplay.ts'
import { usePlayer } from '../../store/player/player.ts'
import { deriveRunStore } from '../../store/runStore.ts'
import { SessionStoreContext, useLoadedRun, useSessionStore } from '../../store/session/session.ts'
import { useViewStore, ViewStoreContext } from '../../store/view.ts'

function useDisplayedKeyStep(): LocatedKeyStep | undefined {
  const opened = useLoadedRun()
  const steppingMode = usePlayer((player) => player.steppingMode)
  const targetKeyStep = usePlayer((player) => player.targetKeyStep)
  return opened && findDisplayedKeyStep(opened, { steppingMode, targetKeyStep })
}

/** Makes its children see the view with the current key step's `show` applied. The user's settings do not change. */
export function KeyStepSwitchesScope({ children }: { children: ReactNode }) {
  const userView = useViewStore()
  const show = useDisplayedKeyStep()?.definition.show
  const view = useMemo(
    () => (show ? deriveRunStore(userView, (state) => applyKeyStepSwitches(state, show)) : userView),
    [userView, show],
  )
  return <ViewStoreContext value={view}>{children}</ViewStoreContext>
}

/** At an `in_flight` key step, makes its children see the run with the step's message still in flight. */
export function InFlightScope({ children }: { children: ReactNode }) {
  const run = useSessionStore()
  const keyStep = useDisplayedKeyStep()
  const pausedStep = keyStep?.definition.in_flight ? keyStep.step : undefined
  const session = useMemo(
    () =>
      pausedStep === undefined
        ? run
        : deriveRunStore(run, (state) =>
            state.opened?.cursor === pausedStep ? { ...state, opened: pauseWithMessageInFlight(state.opened) } : state,
          ),
    [run, pausedStep],
  )
  return <SessionStoreContext value={session}>{children}</SessionStoreContext>
}
