import { beatsOf, hasKeySteps, MAX_SHORT_RUN } from './beats.ts'
import { isEmbedded } from './embedded.ts'
import { builtInNameOf, type Opened } from './opened.ts'
import { usePlayer } from './player.ts'
import { useSession } from './session.ts'
import { keyStops, type Pace } from './stops.ts'

/** The names of the built-in scenarios that open in key steps even if their run is short. */
export const alwaysInKeySteps = new Set<string | undefined>()

/** The mode in which a run opens. */
export function defaultPace(opened: Opened): Pace {
  const { scenario, source, length } = opened
  // A built-in scenario without key steps is a challenge, a blank scenario, or a scenario that waits for the user's
  // answers.
  if (!hasKeySteps(opened) || (source.builtIn !== undefined && !scenario.beats)) return 'events'
  return length > MAX_SHORT_RUN || alwaysInKeySteps.has(builtInNameOf(opened)) ? 'beats' : 'events'
}

/** The mode of a link to the current step, if the link names no mode. */
export function impliedPace(opened: Opened): Pace {
  return defaultPace(opened) === 'beats' && keyStops(opened).includes(opened.cursor) ? 'beats' : 'events'
}

/** The mode that a link to the current step must name. Undefined if the step implies it. */
export function paceForLink(opened: Opened): Pace | undefined {
  const { steppingMode } = usePlayer.getState()
  return isEmbedded || !hasKeySteps(opened) || steppingMode === impliedPace(opened) ? undefined : steppingMode
}

/** Calls `then` with the run on screen as soon as that run meets a condition. */
function when(isMet: (opened: Opened) => boolean, then: (opened: Opened) => void): Promise<void> {
  return new Promise((resolve) => {
    const check = () => {
      const { opened } = useSession.getState()
      if (opened !== undefined && !isMet(opened)) return
      unsubscribe()
      if (opened !== undefined) then(opened)
      resolve()
    }
    const unsubscribe = useSession.subscribe(check)
    check()
  })
}

/** Sets the mode for a link to the current step. Some key steps are known only when the run is fully recorded. */
export function applyLinkedPace(named: Pace | undefined): void {
  const linked = useSession.getState().opened
  if (linked === undefined || isEmbedded) return
  const pace = named ?? impliedPace(linked)
  usePlayer.getState().setSteppingMode(pace)
  if (named !== undefined || !linked.isRecording) return
  const isUntouched = ({ recording, cursor }: Opened) =>
    recording === linked.recording && cursor === linked.cursor && usePlayer.getState().steppingMode === pace
  void when(
    (opened) => !opened.isRecording || !isUntouched(opened),
    (opened) => isUntouched(opened) && usePlayer.getState().setSteppingMode(impliedPace(opened)),
  )
}

/**
 * In Key steps mode, moves from step 0 to the first key step as soon as that is recorded.
 *
 * @param replaced a run that is still on screen while its edited version is prepared.
 */
export function goToLessonStart(replaced?: Opened): Promise<void> {
  const isWanted = ({ cursor }: Opened) => cursor === 0 && usePlayer.getState().steppingMode === 'beats' && !isEmbedded
  const isKnown = (opened: Opened) => {
    const first = beatsOf(opened)[0]
    return !opened.isRecording || (first !== undefined && first.beat.at === opened.scenario.beats?.[0]?.at)
  }
  return when(
    (opened) => opened.tree !== replaced?.tree && (!isWanted(opened) || isKnown(opened)),
    (opened) => isWanted(opened) && useSession.getState().goTo(beatsOf(opened)[0]?.step ?? 0),
  )
}

/** Calls `then` as soon as the open run has been recorded. */
export const whenRecorded = (then: (opened: Opened) => void): Promise<void> =>
  when((opened) => !opened.isRecording, then)

/** Shows the run that was just opened in its default mode, from the start of its lesson. */
export function openLesson(): Promise<void> {
  const { opened } = useSession.getState()
  if (opened !== undefined && !isEmbedded) usePlayer.getState().setSteppingMode(defaultPace(opened))
  return goToLessonStart()
}
