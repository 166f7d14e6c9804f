import { type ReactNode, useMemo } from 'react'
import { applyViewTogglesOfKeyStep, rewindRunToShowMessageInFlight } from '../../store/player/keyStepDisplay.ts'
import { currentConclusion, keyStepsOfRun } from '../../store/player/keySteps.ts'
import { useHasRunEnded } from '../../store/player/runEnd.ts'
import { useDisplayedKeyStep } from '../../store/player/useDisplayedKeyStep.ts'
import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'
import { deriveReadOnlyStore } from '../../store/runStore.ts'
import { SessionStoreContext, useLoadedRun, useSessionStore } from '../../store/session/session.ts'
import { useViewStore, ViewStoreContext } from '../../store/view.ts'

/**
 * Applies the current key step's display options (its `show` field) to the child components, without changing the
 * user's own view settings.
 */
export function KeyStepTogglesProvider({ children }: { children: ReactNode }) {
  const userView = useViewStore()
  const displayed = useDisplayedKeyStep()?.definition
  const opened = useLoadedRun()
  const ended = useHasRunEnded(opened) ? opened : undefined
  const outcome = ended && currentConclusion(ended) && keyStepsOfRun(ended).at(-1)?.definition.show
  // All messages mode ends on the same sentence. It keeps its own figure, but hides the marks that would distract.
  const hidden = useMemo(
    () => outcome && Object.fromEntries(Object.entries(outcome).filter(([, isOn]) => !isOn)),
    [outcome],
  )
  const show = useCurrentLectureStopStore((stop) => stop.fixedToggles) ?? displayed?.show ?? hidden
  const view = useMemo(
    () => (show ? deriveReadOnlyStore(userView, (state) => applyViewTogglesOfKeyStep(state, show)) : userView),
    [userView, show],
  )
  return <ViewStoreContext value={view}>{children}</ViewStoreContext>
}

/** If the current key step sets `in_flight`, the child components see the step's message before it is delivered. */
export function SessionBeforeDeliveryProvider({ children }: { children: ReactNode }) {
  const run = useSessionStore()
  const keyStep = useDisplayedKeyStep()
  const pausedStep = keyStep?.definition.in_flight ? keyStep.step : undefined
  const session = useMemo(
    () =>
      pausedStep === undefined
        ? run
        : deriveReadOnlyStore(run, (state) =>
            state.opened?.cursor === pausedStep
              ? { ...state, opened: rewindRunToShowMessageInFlight(state.opened) }
              : state,
          ),
    [run, pausedStep],
  )
  return <SessionStoreContext value={session}>{children}</SessionStoreContext>
}
