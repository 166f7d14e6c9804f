import { isEmbedded } from '../embedded.ts'
import { builtInScenarioNameOf, type LoadedRun } from '../session/openRun.ts'
import { useSession } from '../session/session.ts'
import { hasKeySteps, keyStepsOfRun, MAX_SHORT_RUN_STEPS } from './keySteps.ts'
import { usePlayer } from './player.ts'
import { playbackStopsInKeyStepMode, type SteppingMode } from './stops.ts'

/** The names of the built-in scenarios that open in key steps even if their run is short. */
export const scenariosOpeningInKeyStepMode = new Set<string | undefined>()

/** The mode in which a run opens. */
function defaultSteppingMode(opened: LoadedRun): SteppingMode {
  const { scenario, source, length } = opened
  // A built-in scenario without key steps is a challenge, a blank scenario, or a scenario that waits for the user's
  // answers.
  if (!hasKeySteps(opened) || (source.builtIn !== undefined && !scenario.beats)) return 'events'
  return length > MAX_SHORT_RUN_STEPS || scenariosOpeningInKeyStepMode.has(builtInScenarioNameOf(opened))
    ? 'beats'
    : 'events'
}

/** The mode of a link to the current step, if the link names no mode. */
export function steppingModeImpliedByLink(opened: LoadedRun): SteppingMode {
  return defaultSteppingMode(opened) === 'beats' && playbackStopsInKeyStepMode(opened).includes(opened.cursor)
    ? 'beats'
    : 'events'
}

/** The mode that a link to the current step must name. Undefined if the step implies it. */
export function steppingModeForLink(opened: LoadedRun): SteppingMode | undefined {
  const { steppingMode } = usePlayer.getState()
  return isEmbedded || !hasKeySteps(opened) || steppingMode === steppingModeImpliedByLink(opened)
    ? undefined
    : steppingMode
}

/** Calls `then` with the run on screen as soon as that run meets a condition. */
export function whenRunMeetsCondition(
  isMet: (opened: LoadedRun) => boolean,
  then?: (opened: LoadedRun) => void,
): Promise<void> {
  return new Promise((resolve) => {
    const check = () => {
      const { opened } = useSession.getState()
      if (opened !== undefined && !isMet(opened)) return
      unsubscribe()
      if (opened !== undefined) then?.(opened)
      resolve()
    }
    const unsubscribe = useSession.subscribe(check)
    check()
  })
}

/** Sets the mode for a link to the current step. Some key steps are known only when the run is fully recorded. */
export function applySteppingModeFromLink(named: SteppingMode | undefined): void {
  const linked = useSession.getState().opened
  if (linked === undefined || isEmbedded) return
  const pace = named ?? steppingModeImpliedByLink(linked)
  usePlayer.getState().setSteppingMode(pace)
  if (named !== undefined || !linked.isRecording) return
  const isUntouched = ({ recording, cursor }: LoadedRun) =>
    recording === linked.recording && cursor === linked.cursor && usePlayer.getState().steppingMode === pace
  void whenRunMeetsCondition(
    (opened) => !opened.isRecording || !isUntouched(opened),
    (opened) => isUntouched(opened) && usePlayer.getState().setSteppingMode(steppingModeImpliedByLink(opened)),
  )
}

/**
 * In Key steps mode, moves from step 0 to the first key step as soon as that is recorded.
 *
 * @param replaced a run that is still on screen while its edited version is prepared.
 */
export function goToFirstKeyStepWhenReady(replaced?: LoadedRun): Promise<void> {
  const isWanted = ({ cursor }: LoadedRun) =>
    cursor === 0 && usePlayer.getState().steppingMode === 'beats' && !isEmbedded
  const isKnown = (opened: LoadedRun) => {
    const first = keyStepsOfRun(opened)[0]
    return !opened.isRecording || (first !== undefined && first.beat.at === opened.scenario.beats?.[0]?.at)
  }
  return whenRunMeetsCondition(
    (opened) => opened.tree !== replaced?.tree && (!isWanted(opened) || isKnown(opened)),
    (opened) => isWanted(opened) && useSession.getState().goTo(keyStepsOfRun(opened)[0]?.step ?? 0),
  )
}

/** Calls `then` as soon as the open run has been recorded. */
export const whenRunIsFullyRecorded = (then: (opened: LoadedRun) => void): Promise<void> =>
  whenRunMeetsCondition((opened) => !opened.isRecording, then)

/** Shows the run that was just opened in its default mode, from the start of its lesson. */
export function showRunInDefaultSteppingMode(): Promise<void> {
  const { opened } = useSession.getState()
  if (opened !== undefined && !isEmbedded) usePlayer.getState().setSteppingMode(defaultSteppingMode(opened))
  return goToFirstKeyStepWhenReady()
}
