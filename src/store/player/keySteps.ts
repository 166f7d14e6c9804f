import type { Recording } from '../../engine/record/recording.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import { doAllResultChecksPass, resultSnapshotOfFrame } from '../../engine/run/resultSnapshot.ts'
import type { ScenarioKeyStep } from '../../engine/scenario/scenario.ts'
import { narrateStepAsText } from '../../narration/stepSentence.ts'
import { chooseKeyStepsAutomatically, stepsShowingEffectOfAction } from '../../scene/derivedKeySteps.ts'
import { type KeyStepWithStepNumber, locateKeySteps, parseKeyStepHeadline } from '../../scene/keyStepClaims.ts'
import { describeUserCodeFailure } from '../../scene/runSummary.ts'
import { isEmbedded } from '../embedded.ts'
import { getCachedBuiltInScenario } from '../loading/builtInScenarios.ts'
import { firstStepChangedByUser, NO_CHANGED_STEP } from '../session/firstStepChangedByUser.ts'
import { builtInScenarioNameOf, type LoadedRun, lastStepCausedByAction } from '../session/openRun.ts'
import { type LectureKeySteps, lectureKeyStepsOf } from './lectureKeySteps.ts'

/** A run with more steps than this opens in Key steps mode. */
export const KEY_STEPS_MODE_THRESHOLD_STEPS = 25
const MIN_KEY_STEPS = 6
const DEFAULT_KEY_STEPS = 8

interface CacheEntry {
  readonly length: number
  readonly isRecording: boolean
  readonly lecture: LectureKeySteps | undefined
  readonly keySteps: readonly KeyStepWithStepNumber[]
}

/**
 * Caches the key steps of each recording. An entry becomes outdated when more steps are recorded, so it also stores the
 * recording's length.
 */
const cache = new WeakMap<Recording, CacheEntry>()

const NONE: readonly KeyStepWithStepNumber[] = []

const canDerive = ({ scenario }: LoadedRun) => !isEmbedded && scenario.goal === undefined

/** Whether the run has key steps, or will have them once it is recorded. */
export function hasKeySteps(opened: LoadedRun): boolean {
  if (lectureKeyStepsOf(opened) !== undefined) return true
  return Boolean(opened.scenario.beats?.length) || (canDerive(opened) && opened.length > KEY_STEPS_MODE_THRESHOLD_STEPS)
}

/**
 * Returns the first step that the user's changes affect. The author's headlines, questions and notes may be false from
 * that step onward, so they are not shown.
 */
export const firstStepWithOutdatedHeadlines = (opened: LoadedRun): number =>
  firstStepChangedByUser(opened, lectureKeyStepsOf(opened)?.stop.beats)

/**
 * Returns the key steps in the recorded part of a run. They normally come from the lecture's stop or from the scenario
 * file. If the file has none, or if the user changed the run, they are chosen automatically.
 */
export function keyStepsOfRun(opened: LoadedRun): readonly KeyStepWithStepNumber[] {
  if (!hasKeySteps(opened)) return NONE
  const { scenario, recording, length, isRecording } = opened
  const lecture = lectureKeyStepsOf(opened)
  const known = cache.get(recording)
  if (known?.length === length && known.isRecording === isRecording && known.lecture === lecture) return known.keySteps
  const listed = lecture?.stop.beats ?? scenario.beats ?? []
  const located = keepEndBeforeAppendedActions(opened, locateKeySteps(recording, listed, !isRecording))
  const written = lecture === undefined ? located : keepOnePerStep(located, lecture.current)
  const changedAtStep = firstStepWithOutdatedHeadlines(opened)
  const isAdapted = listed.length === 0 || (changedAtStep !== NO_CHANGED_STEP && scenario.goal === undefined)
  const keySteps = (isAdapted ? adaptKeySteps(opened, listed, written, changedAtStep === 0) : written).map((keyStep) =>
    keyStep.step < changedAtStep || keyStep.isDerived
      ? keyStep
      : createNarratedKeyStep(opened, keyStep.step, keyStep.definition),
  )
  cache.set(recording, { length, isRecording, lecture, keySteps })
  return keySteps
}

/**
 * Keeps the key step "end" at the end of the original run, even if the user has appended actions. Its headline
 * describes the original run, so it must not appear after the user's actions.
 */
function keepEndBeforeAppendedActions(
  { tree, branch }: LoadedRun,
  located: KeyStepWithStepNumber[],
): KeyStepWithStepNumber[] {
  const original = tree.recording(0)
  const { origin } = tree.branch(branch)
  if (origin?.parent !== 0 || !original?.complete || origin.action.at_step !== original.length) return located
  return located.map((keyStep) => (keyStep.definition.at === 'end' ? { ...keyStep, step: original.length } : keyStep))
}

/** Removes key steps so that each step of the run has at most one. Keeps `preferred` if possible, or else the first. */
function keepOnePerStep(
  located: readonly KeyStepWithStepNumber[],
  preferred: ScenarioKeyStep | undefined,
): KeyStepWithStepNumber[] {
  const byStep = new Map<number, KeyStepWithStepNumber>()
  for (const keyStep of located) {
    if (keyStep.definition === preferred || !byStep.has(keyStep.step)) byStep.set(keyStep.step, keyStep)
  }
  return [...byStep.values()]
}

/**
 * Creates a key step whose headline is the step's narration. If it replaces a key step from a file (`written`), it
 * keeps that key step's `at` and `show` fields.
 */
function createNarratedKeyStep(opened: LoadedRun, step: number, written?: ScenarioKeyStep): KeyStepWithStepNumber {
  const event = opened.recording.step(step)
  const claim = event === undefined ? opened.scenario.title : narrateStepAsText(event, opened.protocol)
  const { at = '', show } = written ?? {}
  return { step, definition: { at, claim, check: [], ...(show && { show }) }, isDerived: true }
}

/**
 * Chooses key steps for a run that has none, or that the user has changed. Keeps the positions of the file's key steps
 * whose checks still pass, and adds the user's actions and the run's milestones.
 *
 * @param isEdited whether the user's change affects the whole run, and not only the steps after a user action.
 */
function adaptKeySteps(
  opened: LoadedRun,
  listed: readonly ScenarioKeyStep[],
  written: readonly KeyStepWithStepNumber[],
  isEdited: boolean,
): readonly KeyStepWithStepNumber[] {
  const { protocol, recording, isRecording, length } = opened
  const actions = userActionSteps(opened)
  // While the run is still being recorded, return only the key steps before the user's first action. Choosing the later
  // ones requires the complete run.
  if (isRecording) return written.filter(({ step }) => actions.every((action) => step < action))
  const effects = actions.flatMap((at) => stepsShowingEffectOfAction(recording, at))
  const outline = isEdited || listed.length === 0 ? protocol.narration?.outline?.(recording.milestones) : undefined
  if (outline !== undefined) {
    const labels = new Map(outline.map(({ step, label }) => [step, label]))
    return [...new Set([...labels.keys(), ...effects])]
      .sort((a, b) => a - b)
      .map((step) => {
        const derived = createNarratedKeyStep(opened, step)
        const label = labels.get(step)
        return label === undefined ? derived : { ...derived, definition: { ...derived.definition, label } }
      })
  }
  // Keep the file's key steps whose checks still pass. Leave out a key step that has the same step number as a user's
  // action, because the headline there must describe that action.
  const kept = written.filter(
    ({ step, definition }) =>
      !actions.includes(step) &&
      doAllResultChecksPass(definition, resultSnapshotOfFrame(protocol, recording.frame(step))),
  )
  const start =
    written.find(({ definition }) => definition === listed[0])?.step ??
    recording.milestones.find(({ kind }) => kind === protocol.narration?.lessonStartsAt)?.step ??
    0
  const minimum = length > KEY_STEPS_MODE_THRESHOLD_STEPS ? MIN_KEY_STEPS : 0
  const steps = chooseKeyStepsAutomatically(recording, {
    required: [start, ...kept.map(({ step }) => step), ...effects],
    preferred: written.map(({ step }) => step),
    target: Math.max(minimum, listed.length || DEFAULT_KEY_STEPS),
    minimum,
  })
  return steps.map((step) => kept.find((item) => item.step === step) ?? createNarratedKeyStep(opened, step))
}

/**
 * Returns the step numbers of the user's actions that should become key steps. In a branch, these are the first and the
 * latest action. In a scenario that the user extended, it is the last action.
 */
function userActionSteps(opened: LoadedRun): number[] {
  const { tree, branch, scenario, recording } = opened
  const { origin } = tree.branch(branch)
  if (origin !== undefined) {
    return [origin.action, ...(origin.later?.slice(-1) ?? [])].map(({ at_step = 0 }) => at_step + 1)
  }
  const scripted = getCachedBuiltInScenario(builtInScenarioNameOf(opened))?.actions.length ?? 1
  if (scenario.actions.length <= scripted) return []
  return [lastStepCausedByAction(recording)]
}

/** Returns the error of a function that the user wrote, such as a map function, once the run has been recorded. */
function findUserCodeFailure({ protocol, recording }: LoadedRun): Sentence | undefined {
  const text = recording.complete ? describeUserCodeFailure(protocol, recording) : undefined
  return text === undefined ? undefined : [text]
}

/**
 * If a function that the user wrote fails, returns that error as the headline for the start and the end of the run. The
 * key steps in between keep their narration, which shows how the failure spreads.
 */
export function getHeadlineForUserCodeError(opened: LoadedRun): Sentence | undefined {
  const { cursor, length, frame } = opened
  const isAtStart = frame.revealsFuture && cursor <= (keyStepsOfRun(opened)[0]?.step ?? 0)
  return isAtStart || cursor === length ? findUserCodeFailure(opened) : undefined
}

/**
 * Returns the headline of the key step on screen. Returns undefined if the step is not a key step, if it was chosen
 * automatically, or if its checks fail in this run. A run in which a user's function fails has no such headlines.
 */
export function currentKeyStepHeadline(opened: LoadedRun): Sentence | undefined {
  const { cursor, frame, protocol, recording } = opened
  const found = keyStepsOfRun(opened).find(({ step }) => step === cursor)
  if (found === undefined || found.isDerived || findUserCodeFailure(opened) !== undefined) return undefined
  if (!doAllResultChecksPass(found.definition, resultSnapshotOfFrame(protocol, frame))) return undefined
  // Use the nodes of the whole run, because the headline may name a node that does not exist yet at this step.
  return parseKeyStepHeadline(found.definition.claim, recording.addressesAt(recording.length))
}

/**
 * At the end of a run, returns the headline of the last key step if its checks still pass. It is more informative than
 * the narration of the last event, which is often just a heartbeat.
 */
export function finalKeyStepHeadline(opened: LoadedRun): Sentence | undefined {
  const last = keyStepsOfRun(opened).at(-1)
  const isAtEnd = opened.recording.complete && opened.cursor === opened.length && !isEmbedded
  const isUnchanged = opened.cursor < firstStepWithOutdatedHeadlines(opened)
  return isAtEnd && isUnchanged && last !== undefined
    ? currentKeyStepHeadline({ ...opened, cursor: last.step })
    : undefined
}
