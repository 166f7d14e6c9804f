import { Frame } from '../../engine/record/frame.ts'
import type { KeyStepWithStepNumber } from '../../narration/story/keyStepClaims.ts'
import { getOrCompute } from '../../protocols/collections.ts'
import { useCurrentLectureStopStore } from '../presentedStop.ts'
import type { LoadedRun } from '../session/openRun.ts'
import type { ViewState } from '../view.ts'
import { currentConclusion, keyStepsOfRun } from './keySteps.ts'
import type { SteppingMode } from './stops.ts'

export interface PlayerPosition {
  readonly steppingMode: SteppingMode
  readonly targetKeyStep: number | undefined
}

/**
 * Returns the key step that the figure is showing, if any. During an animation toward a key step, that key step is
 * already returned, so that the figure and the headline change together.
 */
export function findDisplayedKeyStep(opened: LoadedRun, player: PlayerPosition): KeyStepWithStepNumber | undefined {
  if (player.steppingMode !== 'keySteps') return undefined
  const shownStep = player.targetKeyStep ?? opened.cursor
  return keyStepsOfRun(opened).find(({ step }) => step === shownStep)
}

type Toggles = Readonly<Record<string, boolean>>

const hiddenLayers = new WeakMap<Toggles, Toggles>()

/** Returns the layers that the screen turns on or off. */
export function findTogglesOfScreen(
  opened: LoadedRun,
  player: PlayerPosition & { readonly targetStep: number | undefined },
): Toggles | undefined {
  const { fixedToggles } = useCurrentLectureStopStore.getState()
  const shown = fixedToggles ?? findDisplayedKeyStep(opened, player)?.definition.show
  if (shown || player.targetStep !== undefined || !currentConclusion(opened)) return shown
  // All messages mode ends on the same sentence. It keeps its own figure, but hides the marks that would distract.
  const outcome = keyStepsOfRun(opened).at(-1)?.definition.show
  const listHidden = (show: Toggles) => Object.fromEntries(Object.entries(show).filter(([, isOn]) => !isOn))
  return outcome && getOrCompute(hiddenLayers, outcome, () => listHidden(outcome))
}

/**
 * Turns layers and the code on or off as a key step's `show` field asks. A toggle that the user has changed at
 * this step keeps the user's value.
 */
export function applyViewTogglesOfKeyStep(view: ViewState, show: Toggles | undefined): ViewState {
  if (show === undefined) return view
  const switches = Object.entries(show).filter(([name]) => !view.switchesChangedAtStep.includes(name))
  const { pseudocode, ...toggles } = Object.fromEntries(switches)
  const keepsPane = pseudocode === undefined || (!pseudocode && view.pane !== 'Code')
  return {
    ...view,
    toggles: { ...view.toggles, ...toggles },
    pane: keepsPane ? view.pane : pseudocode ? 'Code' : undefined,
  }
}

/** Returns the message that a step delivers or loses, if that message was in flight before the step. */
export function findMessageDeliveredOrLostAtStep({ recording }: LoadedRun, step: number) {
  const id = recording.step(step)?.messageId
  const record = id == null ? undefined : recording.message(id)
  return record?.endStep === step && record.sentStep < step ? record : undefined
}

/** Whether the cursor is at a key step with `in_flight`. */
export function showsMessageInFlight(opened: LoadedRun, player: PlayerPosition): boolean {
  const keyStep = findDisplayedKeyStep(opened, player)
  return Boolean(keyStep?.definition.in_flight) && keyStep?.step === opened.cursor
}

/**
 * Returns the run at the moment to draw for a key step with `in_flight`, which must show a message in flight. If the
 * current step delivers a message, that moment is just before the delivery. Otherwise it is the current step, so the
 * figure shows the messages that the step sends.
 */
export function rewindRunToShowMessageInFlight(opened: LoadedRun): LoadedRun {
  const { frame } = opened
  const arriving = findMessageDeliveredOrLostAtStep(opened, opened.cursor)
  const cursor = arriving ? opened.cursor - 1 : opened.cursor
  const featured = arriving ? [arriving.id] : (frame.last?.sent ?? [])
  return { ...opened, cursor, frame: new Frame(frame.recording, cursor, frame.revealsFuture, featured) }
}
