import type { LectureStop } from '../../engine/lecture/lecture.ts'
import { isLectureKeyStep, isQuestionKind, type LectureKeyStep } from '../../engine/lecture/lectureKeyStep.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { KeyStepWithStepNumber } from '../../narration/story/keyStepClaims.ts'
import { getOrCompute } from '../../protocols/collections.ts'
import type { SceneInput, SceneKeyStep } from '../../scene/sceneInput.ts'
import { finishedRunOf } from '../session/finishedRunOf.ts'
import { type LoadedRun, scenarioOfCurrentBranch } from '../session/openRun.ts'
import { findDisplayedKeyStep, type PlayerPosition } from './keyStepDisplay.ts'
import { currentConclusion, keyStepsOfRun } from './keySteps.ts'
import { hasQuestion, lectureKeyStepsOf } from './lectureKeySteps.ts'
import type { AnimationTarget } from './player.ts'
import { hasRunEnded } from './runEnd.ts'

function withoutWording(keyStep: KeyStepWithStepNumber): SceneKeyStep {
  const { step, definition, isDerived = false, isConclusion = false } = keyStep

  const checkedPaths = definition.check.map(({ path }) => path)
  const isQuestion = isLectureKeyStep(definition) && isQuestionKind(definition.kind)
  return { step, subjects: definition.subjects ?? {}, isDerived, isConclusion, isQuestion, checkedPaths }
}

/**
 * Returns the lecture's question about the frame. Its answer must also stay hidden in All messages mode, and if
 * `in_flight` makes the figure show the step before the question.
 */
function findOpenQuestion(opened: LoadedRun): KeyStepWithStepNumber | undefined {
  const current = lectureKeyStepsOf(opened)?.current
  if (!isQuestionKind(current?.kind)) return undefined
  const lastStep = opened.cursor + Number(opened.frame.featuredMessages !== undefined)
  return keyStepsOfRun(opened).find(
    ({ definition, step }) => definition === current && step >= opened.cursor && step <= lastStep,
  )
}

const togglesOfStops = new WeakMap<LectureStop, SceneInput['togglesAroundQuestion']>()

function listTogglesAroundQuestion(opened: LoadedRun): SceneInput['togglesAroundQuestion'] {
  const stop = lectureKeyStepsOf(opened)?.stop
  if (stop === undefined || !hasQuestion(stop)) return undefined
  return getOrCompute(togglesOfStops, stop, () => stop.beats.map(({ show = {} }) => show))
}

const NO_KEY_STEPS: readonly KeyStepWithStepNumber[] = []

const sceneKeySteps = new WeakMap<readonly KeyStepWithStepNumber[], readonly SceneKeyStep[]>()

/** Returns the part of a `SceneInput` that comes from the run and the player. */
export function describeRunForScene<State, Config, Action extends ScenarioAction>(
  opened: LoadedRun<State, Config, Action>,
  player: PlayerPosition & AnimationTarget,
  task?: LectureKeyStep,
  isPlayedByClock = false,
) {
  const { frame, scenario, recording } = opened
  // The clock has no key steps, and choosing them would delay every gesture.
  const all = isPlayedByClock ? NO_KEY_STEPS : keyStepsOfRun(opened)
  const keySteps = getOrCompute(sceneKeySteps, all, () => all.map(withoutWording))
  const displayed = findOpenQuestion(opened) ?? findDisplayedKeyStep(opened, player)
  const isAtEnd = hasRunEnded(opened, player.targetStep)
  return {
    frame,
    recording,
    protocol: opened.protocol,
    config: scenario.config,
    actions: scenarioOfCurrentBranch(opened).actions,
    userChanges: isAtEnd ? finishedRunOf(opened).changes.filter(({ action }) => action.do !== 'advance') : [],
    keySteps: player.steppingMode === 'keySteps' ? keySteps : undefined,
    keyStep: displayed && keySteps[all.indexOf(displayed)],
    togglesAroundQuestion: listTogglesAroundQuestion(opened),
    taskSubjects: task && (task.subjects ?? {}),
    isAnimating: player.targetKeyStep !== undefined || (isPlayedByClock && !isAtEnd),
    isAtEnd,
    isOutcome: isAtEnd && currentConclusion(opened) !== undefined,
  }
}
