import { create } from 'zustand'
import type { Recording } from '../../engine/record/recording.ts'
import { getVisibleRun } from '../activeLayer.ts'
import { NOTICE_UNTIL_STEP_CHANGES, showInfoNotice } from '../notices.ts'
import { useCurrentLectureStopStore } from '../presentedStop.ts'
import { type LoadedRun, runAtStep } from '../session/openRun.ts'
import { mainView, useView } from '../view.ts'
import { listMessagesOfKeyStep, type MessagesOfSteps } from './messagesOfSteps.ts'
import { isSteppingByKeySteps, jumpToStep, switchSteppingMode, usePlayer, useSteppingMode } from './player.ts'
import { listStepsVisitedInKeyStepMode, type SteppingMode } from './stops.ts'

/**
 * A key step whose messages the user goes through. Meanwhile the player is in All messages mode, and the cursor visits
 * the steps that send these messages.
 */
export interface OpenedStep extends MessagesOfSteps {
  readonly recording: Recording
  readonly keyStep: number
  /** The stepping mode that returns when the step is closed. */
  readonly mode: SteppingMode
  /** The step to which Key steps mode returns. It precedes the key step if the user was between two key steps. */
  readonly origin: number
}

export const useOpenedStep = create<OpenedStep | undefined>()(() => undefined)

const setOpenedStep = (step: OpenedStep | undefined): void => useOpenedStep.setState(step, true)

const firstStopOf = ({ messages, keyStep }: OpenedStep): number => messages[0]?.sentStep ?? keyStep

/** Returns the opened step, unless the run has just left it. The result does not depend on the order of listeners. */
export function getOpenedStep(): OpenedStep | undefined {
  const [step, run] = [useOpenedStep.getState(), getVisibleRun()]
  if (step === undefined || run?.recording !== step.recording || mainView.getState().page !== undefined)
    return undefined
  return run.cursor >= firstStopOf(step) && run.cursor <= step.keyStep ? step : undefined
}

/** The timeline keeps its key steps while one of them is opened. */
export function useModeOfTimeline(): SteppingMode {
  const mode = useSteppingMode()
  return useOpenedStep((step) => step?.mode) ?? mode
}

/** The messages of a step could give away the answer to a question about it. */
export function canOpenStep(): boolean {
  const { isQuestionOpen, task } = useCurrentLectureStopStore.getState()
  return mainView.getState().revealsFuture && !isQuestionOpen && task === undefined
}

export function useCanOpenStep(): boolean {
  const [isAllowedByView, isAllowedByLecture] = [useView(canOpenStep), useCurrentLectureStopStore(canOpenStep)]
  return isAllowedByView && isAllowedByLecture
}

/** Opens the key step on screen. Between two key steps, opens the later one. */
export function openStep(): void {
  const run = getVisibleRun()
  if (run === undefined) return
  const { steppingMode: mode, targetStep: cursor = run.cursor } = usePlayer.getState()
  const keyStep = listStepsVisitedInKeyStepMode(run).find((step) => step >= cursor)
  const content = keyStep === undefined ? undefined : listMessagesOfKeyStep(run, keyStep)
  if (keyStep === undefined || content === undefined || content.messages.length + content.sentEarlier.length === 0) {
    showInfoNotice('This step has no messages', [], { ...NOTICE_UNTIL_STEP_CHANGES, isBesideTopicLine: true })
    return
  }
  const step = { ...content, recording: run.recording, keyStep, mode, origin: mode === 'keySteps' ? cursor : keyStep }
  const start = mode === 'keySteps' && cursor === keyStep ? firstStopOf(step) : Math.max(cursor, firstStopOf(step))
  jumpToStep(keyStep)
  switchSteppingMode('events')
  setOpenedStep(step)
  jumpToStep(start)
}

/** Closes the step. In Key steps mode, the figure returns to the key step. */
export function closeOpenedStep(mode?: SteppingMode): void {
  const step = useOpenedStep.getState()
  if (step === undefined) return
  const nextMode = mode ?? step.mode
  const returnsToKeyStep = nextMode === 'keySteps' && getOpenedStep() !== undefined
  setOpenedStep(undefined)
  if (returnsToKeyStep) jumpToStep(step.origin)
  switchSteppingMode(nextMode)
}

export const toggleOpenedStep = (): void => (useOpenedStep.getState() ? closeOpenedStep() : openStep())

/** Closes the step after a jump out of it, a change of the run, or a switch to Key steps mode. */
export function closeStepIfLeft(): void {
  if (useOpenedStep.getState() === undefined) return
  if (isSteppingByKeySteps()) closeOpenedStep('keySteps')
  else if (getOpenedStep() === undefined || !canOpenStep()) closeOpenedStep()
}

/**
 * Moves to the next or previous message of the opened step. Beyond its first or last message, closes the step.
 *
 * @returns false if the key press has its usual effect too: no step is open, or the lesson goes on after its last message.
 */
export function stepThroughOpenedStep(direction: -1 | 1): boolean {
  const [step, run] = [getOpenedStep(), getVisibleRun()]
  if (step === undefined || run === undefined) return false
  const { targetStep: cursor = run.cursor, stepTo, seek } = usePlayer.getState()
  const stops = step.messages.map(({ sentStep }) => sentStep)
  const stop = direction > 0 ? stops.find((at) => at > cursor) : stops.findLast((at) => at < cursor)
  if (stop === undefined) closeOpenedStep()
  else if (direction > 0) stepTo(stop)
  else seek(stop)
  return stop !== undefined || direction < 0
}

/** Returns the position that links and other windows get. They do not know of an opened step, so they see it closed. */
export function getPositionWithStepClosed(run: LoadedRun): { readonly run: LoadedRun; readonly mode: SteppingMode } {
  const step = getOpenedStep()
  if (step === undefined) return { run, mode: usePlayer.getState().steppingMode }
  return { run: step.mode === 'keySteps' ? runAtStep(run, step.origin) : run, mode: step.mode }
}
