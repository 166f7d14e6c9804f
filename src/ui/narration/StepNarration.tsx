import { parseKeyStepHeadline } from '../../narration/story/keyStepClaims.ts'
import { narrationBeforeFirstStep, narrationForFrame } from '../../scene/caption.ts'
import {
  currentConclusion,
  currentKeyStepHeadline,
  currentStoryHeadline,
  finalKeyStepHeadline,
  getHeadlineForUserCodeError,
} from '../../store/player/keySteps.ts'
import { useNarratedRun } from '../../store/player/narratedRun.ts'
import { useSteppingMode } from '../../store/player/player.ts'
import { currentViewHeadline } from '../../store/player/viewHeadline.ts'
import { useCurrentLectureStopStore, useLectureTask } from '../../store/presentedStop.ts'
import { useStoreSelector } from '../../store/runStore.ts'
import { openingOfConclusion } from '../../store/session/conclusionOf.ts'
import { useLoadedRun } from '../../store/session/session.ts'
import { mainView, useView } from '../../store/view.ts'
import { Narration } from './Narration.tsx'

interface StepNarrationProps {
  /** Replaces the key step's headline. */
  headline?: string | undefined
  /** Whether the causes of the run's conclusion are still being tested. */
  isTesting?: boolean
}

/**
 * The sentence above the figure. It is the first of these that exists: a preview of the user's pending action, a
 * question or task for the user, the error of a failed user function, the key step's headline, or a description of the event.
 */
export function StepNarration({ headline, isTesting }: StepNarrationProps) {
  const said = useView((view) => view.narrationOverride)
  const asked = useView((view) => view.narrationPrompt)
  const task = useLectureTask()
  // A lecture opens a run at step 0 and then jumps to its screen. A screen reader must not speak the step in between.
  const isLoading = useCurrentLectureStopStore((stop) => stop.isLoading)
  const isKeyStepMode = useSteppingMode() === 'keySteps'
  const [opened, narrated] = [useLoadedRun(), useNarratedRun()]
  const toggles = useStoreSelector(mainView, (view) => view.toggles)
  const switchesChangedAtStep = useView((view) => view.switchesChangedAtStep)
  if (opened === undefined || narrated === undefined) return null
  const viewHeadline = currentViewHeadline(narrated, { ...mainView.getState(), toggles, switchesChangedAtStep })
  const claim = isKeyStepMode
    ? (getHeadlineForUserCodeError(narrated) ??
      (headline ? [headline] : undefined) ??
      viewHeadline ??
      currentKeyStepHeadline(narrated) ??
      // A story's headline may give away the answer to a Predict question.
      (narrated.frame.revealsFuture ? currentStoryHeadline(narrated) : undefined) ??
      finalKeyStepHeadline(narrated))
    : (currentConclusion(narrated) ?? (opened.scenario.basedOn ? finalKeyStepHeadline(narrated) : undefined))
  const sentence =
    said ??
    asked ??
    (task && parseKeyStepHeadline(task.claim, opened.frame.addresses)) ??
    claim ??
    narrationForFrame(narrated.frame, opened.protocol, narrationBeforeFirstStep(opened.scenario))
  // Only the start of a conclusion is certain while the experiments run. A screen reader speaks it once, when it is whole.
  const isConclusion = narrated.cursor === narrated.length && sentence === currentStoryHeadline(narrated)
  const opening = isTesting && isConclusion ? openingOfConclusion(narrated) : undefined
  return <Narration sentence={opening ?? sentence} spoken={isLoading || opening ? [] : sentence} />
}
