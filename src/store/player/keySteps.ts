import type { Sentence } from '../../engine/kernel/role.ts'
import { narrateStepAsText } from '../../engine/record/narrate.ts'
import type { Recording } from '../../engine/record/recording.ts'
import { checkableValuesOfFrame, doAllResultChecksPass } from '../../engine/run/runFacts.ts'
import { deriveKeySteps, stepsShowingEffectOfAction } from '../../scene/derivedKeySteps.ts'
import { type KeyStepWithStepNumber, locateKeySteps, parseKeyStepHeadline } from '../../scene/keyStepClaims.ts'
import { isEmbedded } from '../embedded.ts'
import { getCachedBuiltInScenario, hasKeyStepsOfOriginal } from '../loading/builtInScenarios.ts'
import { producesSameRun } from '../session/editDescription.ts'
import { builtInScenarioNameOf, type LoadedRun } from '../session/openRun.ts'

/** A run with more steps than this opens in Key steps mode. */
export const MAX_SHORT_RUN_STEPS = 25
const MIN_KEY_STEPS = 6
const DEFAULT_KEY_STEPS = 8

interface CacheEntry {
  readonly length: number
  readonly isRecording: boolean
  readonly beats: readonly KeyStepWithStepNumber[]
}

/** A recording grows, so an entry is valid for one length only. */
const cache = new WeakMap<Recording<unknown>, CacheEntry>()

const NONE: readonly KeyStepWithStepNumber[] = []

const canDerive = ({ scenario }: LoadedRun) => !isEmbedded && scenario.goal === undefined

/** Whether the run has key steps, or will have them once it is recorded. */
export function hasKeySteps(opened: LoadedRun): boolean {
  return Boolean(opened.scenario.beats?.length) || (canDerive(opened) && opened.length > MAX_SHORT_RUN_STEPS)
}

/**
 * Returns the key steps in the recorded part of a run: those from the scenario file, or derived ones for the user's own
 * input.
 */
export function keyStepsOfRun(opened: LoadedRun): readonly KeyStepWithStepNumber[] {
  if (!hasKeySteps(opened)) return NONE
  const { scenario, recording, length, isRecording } = opened
  const known = cache.get(recording)
  if (known?.length === length && known.isRecording === isRecording) return known.beats
  const written = locateKeySteps(recording, scenario.beats ?? [], !isRecording)
  const beats = canDerive(opened) && !isWrittenForRun(opened) ? adaptKeySteps(opened, written) : written
  cache.set(recording, { length, isRecording: isRecording, beats })
  return beats
}

/** False for a branch, for an edited built-in scenario, and for a file without key steps. */
function isWrittenForRun({ scenario, branch }: LoadedRun): boolean {
  return branch === 0 && Boolean(scenario.beats?.length) && !hasKeyStepsOfOriginal(scenario)
}

/**
 * Keeps the written key steps that are still true, and adds the user's actions and the run's milestones. An edited
 * built-in scenario keeps only their positions, because a check does not cover every word of a headline.
 */
function adaptKeySteps(opened: LoadedRun, written: readonly KeyStepWithStepNumber[]): readonly KeyStepWithStepNumber[] {
  const { scenario, protocol, recording, isRecording, length } = opened
  const actions = userActionSteps(opened)
  const original = getCachedBuiltInScenario(scenario.basedOn)
  const isEdited = original !== undefined && hasKeyStepsOfOriginal(scenario) && !producesSameRun(scenario, original)
  const derive = (step: number, at = ''): KeyStepWithStepNumber => {
    const event = recording.step(step)
    const claim = event === undefined ? scenario.title : narrateStepAsText(event, protocol)
    return { step, beat: { at, claim, check: [] }, isDerived: true }
  }
  const reuse = (located: KeyStepWithStepNumber) => (isEdited ? derive(located.step, located.beat.at) : located)
  // Key steps after an action depend on the rest of the run.
  if (isRecording) return written.filter(({ step }) => actions.every((action) => step < action)).map(reuse)
  // The step of a user's action must describe that action, whatever else has become true with it.
  const kept = written.filter(
    ({ step, beat }) =>
      !actions.includes(step) && doAllResultChecksPass(beat, checkableValuesOfFrame(protocol, recording.frame(step))),
  )
  const start =
    written.find(({ beat }) => beat === scenario.beats?.[0])?.step ??
    recording.milestones.find(({ kind }) => kind === protocol.narration?.lessonStartsAt)?.step ??
    0
  const minimum = length > MAX_SHORT_RUN_STEPS ? MIN_KEY_STEPS : 0
  const steps = deriveKeySteps(recording, {
    required: [
      start,
      ...kept.map(({ step }) => step),
      ...actions.flatMap((at) => stepsShowingEffectOfAction(recording, at)),
    ],
    preferred: written.map(({ step }) => step),
    target: Math.max(minimum, scenario.beats?.length || DEFAULT_KEY_STEPS),
    minimum,
  })
  const reused = kept.map(reuse)
  return steps.map((step) => reused.find((item) => item.step === step) ?? derive(step))
}

/** The steps of the user's first and latest action in a branch, or of the last action of the user's own scenario. */
function userActionSteps(opened: LoadedRun): number[] {
  const { tree, branch, scenario, recording } = opened
  const { origin } = tree.branch(branch)
  if (origin !== undefined) {
    return [origin.action, ...(origin.later?.slice(-1) ?? [])].map(({ at_step = 0 }) => at_step + 1)
  }
  const scripted = getCachedBuiltInScenario(builtInScenarioNameOf(opened))?.actions.length ?? 1
  if (scenario.actions.length <= scripted) return []
  return [recording.steps.findLastIndex(({ kind }) => !['message', 'lost', 'timer'].includes(kind)) + 1]
}

/** The headline of the key step on screen. Undefined if there is none, or if its claim is false or derived. */
export function currentKeyStepHeadline(opened: LoadedRun): Sentence | undefined {
  const { cursor, frame, protocol, recording } = opened
  const found = keyStepsOfRun(opened).find(({ step }) => step === cursor)
  if (found === undefined || found.isDerived) return undefined
  if (!doAllResultChecksPass(found.beat, checkableValuesOfFrame(protocol, frame))) return undefined
  // The claim may name a node that does not exist yet at this step.
  return parseKeyStepHeadline(found.beat.claim, recording.addressesAt(recording.length))
}

/** At the end of a run, the headline of the last key step if it is still true. The last event is often a heartbeat. */
export function finalKeyStepHeadline(opened: LoadedRun): Sentence | undefined {
  const last = keyStepsOfRun(opened).at(-1)
  const isAtEnd = opened.recording.complete && opened.cursor === opened.length && !isEmbedded
  return isAtEnd && last !== undefined ? currentKeyStepHeadline({ ...opened, cursor: last.step }) : undefined
}
