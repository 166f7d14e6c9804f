import { findLastSettledStep } from '../../scene/builder/builderSentence.ts'
import { KEY_STEPS_MODE_THRESHOLD_STEPS, keyStepsOfRun } from '../player/keySteps.ts'
import { jumpToStep, switchSteppingMode } from '../player/player.ts'
import { builtRunOf } from '../session/builtRunOf.ts'
import { getRunOfMainSession } from '../session/session.ts'
import { mainView } from '../view.ts'
import { useClock } from './clockState.ts'

/** Leaves the clock for the steps of a lesson. A settled system returns to the start of its latest work. */
export function stepThroughRun(): void {
  const opened = getRunOfMainSession()
  if (opened === undefined) return
  const { recording, length, cursor } = opened
  const start = cursor < length ? cursor : findLastSettledStep(builtRunOf(opened))
  const isLong =
    recording.timelinePositionOf(length) - recording.timelinePositionOf(start) > KEY_STEPS_MODE_THRESHOLD_STEPS
  const hasEnoughKeySteps = keyStepsOfRun(opened).filter(({ step }) => step > start).length > 2
  switchSteppingMode(isLong && hasEnoughKeySteps ? 'keySteps' : 'events')
  // A selected node would keep its own pointers in the figure, whichever node acts.
  mainView.getState().select(undefined)
  jumpToStep(start)
  useClock.setState({ isStepping: true })
}
