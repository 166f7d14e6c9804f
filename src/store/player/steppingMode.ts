import { startClockAt } from '../clock/clock.ts'
import { useClock } from '../clock/clockState.ts'
import { isEmbedded, isEmbeddedWithAllMessages } from '../embedded.ts'
import { builtInScenarioNameOf, type LoadedRun } from '../session/openRun.ts'
import { isOwnSystem } from '../session/ownSystem.ts'
import { getRunOfMainSession, mainSession } from '../session/session.ts'
import { hasKeySteps, KEY_STEPS_MODE_THRESHOLD_STEPS, keyStepsOfRun } from './keySteps.ts'
import { getPositionWithStepClosed } from './openedStep.ts'
import { isSteppingByKeySteps, switchSteppingMode, usePlayer } from './player.ts'
import { listStepsVisitedInKeyStepMode, type SteppingMode } from './stops.ts'

/** The names of the built-in scenarios that open in Key steps mode even if their run is short. */
export const scenariosThatOpenInKeyStepsMode = new Set<string | undefined>()

/** The mode in which a run opens. */
function defaultSteppingMode(opened: LoadedRun): SteppingMode {
  const { scenario, source, length } = opened
  // A built-in scenario without key steps of its own opens in All messages mode. Such a scenario is a challenge, a
  // blank scenario or a quiz, in which the user must act.
  if (isOwnSystem(opened) || !hasKeySteps(opened) || (source.builtIn !== undefined && !scenario.beats)) return 'events'
  return length > KEY_STEPS_MODE_THRESHOLD_STEPS ||
    scenario.own_lesson !== undefined ||
    scenariosThatOpenInKeyStepsMode.has(builtInScenarioNameOf(opened))
    ? 'keySteps'
    : 'events'
}

/** Returns the stepping mode to use when a link to the current step does not specify one. */
export function steppingModeIfLinkOmitsIt(opened: LoadedRun): SteppingMode {
  return defaultSteppingMode(opened) === 'keySteps' && listStepsVisitedInKeyStepMode(opened).includes(opened.cursor)
    ? 'keySteps'
    : 'events'
}

/**
 * Returns the stepping mode to write into a link to the current step. Returns undefined if the link would open in that
 * mode anyway.
 */
export function steppingModeToWriteInLink(opened: LoadedRun): SteppingMode | undefined {
  const steppingMode = getPositionWithStepClosed(opened).mode
  return isEmbedded || steppingMode === steppingModeIfLinkOmitsIt(opened) || !hasKeySteps(opened)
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
      const opened = getRunOfMainSession()
      if (opened !== undefined && !isMet(opened)) return
      unsubscribe()
      if (opened !== undefined) then?.(opened)
      resolve()
    }
    const unsubscribe = mainSession.subscribe(check)
    check()
  })
}

/**
 * Sets the stepping mode after a link is opened. If the link names no mode, the mode depends on whether the linked step
 * is a key step. Some key steps are known only after recording ends, so the mode is then set again.
 */
export function applySteppingModeFromLink(named: SteppingMode | undefined): void {
  const linked = getRunOfMainSession()
  if (linked === undefined || isEmbedded) return
  const pace = named ?? steppingModeIfLinkOmitsIt(linked)
  switchSteppingMode(pace)
  // A link to the middle of a run must keep showing its frame.
  const isInside = linked.cursor > 0 && (linked.isRecording || linked.cursor < linked.length)
  if (isOwnSystem(linked))
    return named !== undefined && isInside
      ? useClock.setState({ isStepping: true })
      : startClockAt(linked.cursor, isInside)
  if (named !== undefined || !linked.isRecording) return
  const isUntouched = ({ recording, cursor }: LoadedRun) =>
    recording === linked.recording && cursor === linked.cursor && usePlayer.getState().steppingMode === pace
  void whenRunMeetsCondition(
    (opened) => !opened.isRecording || !isUntouched(opened),
    (opened) => isUntouched(opened) && switchSteppingMode(steppingModeIfLinkOmitsIt(opened)),
  )
}

/**
 * In Key steps mode, moves from step 0 to the first key step as soon as that step is recorded.
 *
 * @param replaced the run from before an edit. It may still be on screen, so this function waits until the edited run
 * replaces it.
 */
export function goToFirstKeyStepWhenReady(replaced?: LoadedRun): Promise<void> {
  const isWanted = ({ cursor }: LoadedRun) => cursor === 0 && isSteppingByKeySteps() && !isEmbeddedWithAllMessages
  const isKnown = (opened: LoadedRun) => {
    const first = keyStepsOfRun(opened)[0]
    return !opened.isRecording || (first !== undefined && first.definition.at === opened.scenario.beats?.[0]?.at)
  }
  return whenRunMeetsCondition(
    (opened) => opened.tree !== replaced?.tree && (!isWanted(opened) || isKnown(opened)),
    (opened) => isWanted(opened) && mainSession.getState().goTo(keyStepsOfRun(opened)[0]?.step ?? 0),
  )
}

/** Calls `then` as soon as the open run has been recorded. */
export const whenRunIsFullyRecorded = (then: (opened: LoadedRun) => void): Promise<void> =>
  whenRunMeetsCondition((opened) => !opened.isRecording, then)

/**
 * Selects the default stepping mode for the run that was just opened. In Key steps mode, also moves to the first key
 * step. "Build your own" starts its clock.
 */
export function showRunInDefaultSteppingMode(): Promise<void> {
  const opened = getRunOfMainSession()
  if (opened !== undefined && !isEmbedded) switchSteppingMode(defaultSteppingMode(opened))
  if (isOwnSystem(opened)) startClockAt(0)
  return goToFirstKeyStepWhenReady()
}
