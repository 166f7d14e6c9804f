import type { LectureKeyStep } from '../../engine/lecture/lectureKeyStep.ts'
import type { KeyStepSubjects } from '../../engine/scenario/scenario.ts'
import type { KeyStepWithStepNumber } from '../../narration/story/keyStepClaims.ts'
import { getOrCompute } from '../../protocols/collections.ts'
import type { SceneKeyStep } from '../../scene/sceneInput.ts'
import { findSubjectsOfHeadline } from '../../upgrade/subjectsOfHeadline.ts'
import { finishedRunOf } from '../session/finishedRunOf.ts'
import { type LoadedRun, scenarioOfCurrentBranch } from '../session/openRun.ts'
import { findDisplayedKeyStep, type PlayerPosition } from './keyStepDisplay.ts'
import { currentConclusion, keyStepsOfRun } from './keySteps.ts'
import { lectureKeyStepsOf } from './lectureKeySteps.ts'

export const subjectsOfKeyStep = (lab: string, { subjects, claim }: LectureKeyStep): KeyStepSubjects =>
  subjects ?? findSubjectsOfHeadline(lab, claim) ?? {}

function withoutWording(lab: string, keyStep: KeyStepWithStepNumber): SceneKeyStep {
  const { step, isDerived = false, isConclusion = false } = keyStep
  const definition: LectureKeyStep = keyStep.definition
  const checkedPaths = definition.check.map(({ path }) => path)
  const isQuestion = definition.choices !== undefined
  return { step, subjects: subjectsOfKeyStep(lab, definition), isDerived, isConclusion, isQuestion, checkedPaths }
}

/**
 * Returns the lecture's question about the frame. Its answer must also stay hidden in All messages mode, and if
 * `in_flight` makes the figure show the step before the question.
 */
function findOpenQuestion(opened: LoadedRun): KeyStepWithStepNumber | undefined {
  const current: LectureKeyStep | undefined = lectureKeyStepsOf(opened)?.current
  if (current?.choices === undefined) return undefined
  const lastStep = opened.cursor + Number(opened.frame.featuredMessages !== undefined)
  return keyStepsOfRun(opened).find(
    ({ definition, step }) => definition === current && step >= opened.cursor && step <= lastStep,
  )
}

const sceneKeySteps = new WeakMap<readonly KeyStepWithStepNumber[], readonly SceneKeyStep[]>()

/** Returns the part of a `SceneInput` that comes from the run and the player. */
export function describeRunForScene<State, Config>(
  opened: LoadedRun<State, Config>,
  player: PlayerPosition,
  task?: LectureKeyStep,
) {
  const { frame, scenario, recording, cursor } = opened
  const all = keyStepsOfRun(opened)
  const keySteps = getOrCompute(sceneKeySteps, all, () => all.map((keyStep) => withoutWording(scenario.lab, keyStep)))
  const displayed = findOpenQuestion(opened) ?? findDisplayedKeyStep(opened, player)
  const isAtEnd = recording.complete && cursor > 0 && cursor === recording.length
  return {
    frame,
    recording,
    protocol: opened.protocol,
    config: scenario.config,
    actions: scenarioOfCurrentBranch(opened).actions,
    userChanges: isAtEnd ? finishedRunOf(opened).changes.filter(({ action }) => action.do !== 'advance') : [],
    keySteps: player.steppingMode === 'keySteps' ? keySteps : undefined,
    keyStep: displayed && keySteps[all.indexOf(displayed)],
    taskSubjects: task && subjectsOfKeyStep(scenario.lab, task),
    isAnimating: player.targetKeyStep !== undefined,
    isAtEnd,
    isOutcome: currentConclusion(opened) !== undefined,
  }
}
