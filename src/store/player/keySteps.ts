import type { Sentence } from '../../engine/kernel/role.ts'
import { narrateStepAsText } from '../../engine/record/narrate.ts'
import type { Recording } from '../../engine/record/recording.ts'
import { claimChecksPass, factsOfFrame } from '../../engine/run/runFacts.ts'
import { actionEffectSteps, deriveKeySteps } from '../../scene/derivedKeySteps.ts'
import { type LocatedKeyStep, locateKeySteps, parseClaim } from '../../scene/keyStepClaims.ts'
import { isEmbedded } from '../embedded.ts'
import { getCachedBuiltIn, inheritsKeySteps } from '../loading/builtInScenarios.ts'
import { producesSameRun } from '../session/editDescription.ts'
import { builtInNameOf, type OpenRun } from '../session/openRun.ts'

/** A run with more steps than this opens in Key steps mode. */
export const MAX_SHORT_RUN_STEPS = 25
const MIN_KEY_STEPS = 6
const DEFAULT_KEY_STEPS = 8

interface CacheEntry {
  readonly length: number
  readonly isRecording: boolean
  readonly beats: readonly LocatedKeyStep[]
}

/** A recording grows, so an entry is valid for one length only. */
const cache = new WeakMap<Recording<unknown>, CacheEntry>()

const NONE: readonly LocatedKeyStep[] = []

const canDerive = ({ scenario }: OpenRun) => !isEmbedded && scenario.goal === undefined

/** Whether the run has key steps, or will have them once it is recorded. */
export function hasKeySteps(opened: OpenRun): boolean {
  return Boolean(opened.scenario.beats?.length) || (canDerive(opened) && opened.length > MAX_SHORT_RUN_STEPS)
}

/**
 * Returns the key steps in the recorded part of a run: those from the scenario file, or derived ones for the user's own
 * input.
 */
export function keyStepsOfRun(opened: OpenRun): readonly LocatedKeyStep[] {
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
function isWrittenForRun({ scenario, branch }: OpenRun): boolean {
  return branch === 0 && Boolean(scenario.beats?.length) && !inheritsKeySteps(scenario)
}

/**
 * Keeps the written key steps that are still true, and adds the user's actions and the run's milestones. An edited
 * built-in scenario keeps only their positions, because a check does not cover every word of a headline.
 */
function adaptKeySteps(opened: OpenRun, written: readonly LocatedKeyStep[]): readonly LocatedKeyStep[] {
  const { scenario, protocol, recording, isRecording, length } = opened
  const actions = userActionSteps(opened)
  const original = getCachedBuiltIn(scenario.basedOn)
  const isEdited = original !== undefined && inheritsKeySteps(scenario) && !producesSameRun(scenario, original)
  const derive = (step: number, at = ''): LocatedKeyStep => {
    const event = recording.step(step)
    const claim = event === undefined ? scenario.title : narrateStepAsText(event, protocol)
    return { step, beat: { at, claim, check: [] }, isDerived: true }
  }
  const reuse = (located: LocatedKeyStep) => (isEdited ? derive(located.step, located.beat.at) : located)
  // Key steps after an action depend on the rest of the run.
  if (isRecording) return written.filter(({ step }) => actions.every((action) => step < action)).map(reuse)
  // The step of a user's action must describe that action, whatever else has become true with it.
  const kept = written.filter(
    ({ step, beat }) => !actions.includes(step) && claimChecksPass(beat, factsOfFrame(protocol, recording.frame(step))),
  )
  const start =
    written.find(({ beat }) => beat === scenario.beats?.[0])?.step ??
    recording.milestones.find(({ kind }) => kind === protocol.narration?.lessonStartsAt)?.step ??
    0
  const minimum = length > MAX_SHORT_RUN_STEPS ? MIN_KEY_STEPS : 0
  const steps = deriveKeySteps(recording, {
    required: [start, ...kept.map(({ step }) => step), ...actions.flatMap((at) => actionEffectSteps(recording, at))],
    preferred: written.map(({ step }) => step),
    target: Math.max(minimum, scenario.beats?.length || DEFAULT_KEY_STEPS),
    minimum,
  })
  const reused = kept.map(reuse)
  return steps.map((step) => reused.find((item) => item.step === step) ?? derive(step))
}

/** The steps of the user's first and latest action in a branch, or of the last action of the user's own scenario. */
function userActionSteps(opened: OpenRun): number[] {
  const { tree, branch, scenario, recording } = opened
  const { origin } = tree.branch(branch)
  if (origin !== undefined) {
    return [origin.action, ...(origin.later?.slice(-1) ?? [])].map(({ at_step = 0 }) => at_step + 1)
  }
  const scripted = getCachedBuiltIn(builtInNameOf(opened))?.actions.length ?? 1
  if (scenario.actions.length <= scripted) return []
  return [recording.steps.findLastIndex(({ kind }) => !['message', 'lost', 'timer'].includes(kind)) + 1]
}

/** The headline of the key step on screen. Undefined if there is none, or if its claim is false or derived. */
export function currentKeyStepClaim(opened: OpenRun): Sentence | undefined {
  const { cursor, frame, protocol, recording } = opened
  const found = keyStepsOfRun(opened).find(({ step }) => step === cursor)
  if (found === undefined || found.isDerived) return undefined
  if (!claimChecksPass(found.beat, factsOfFrame(protocol, frame))) return undefined
  // The claim may name a node that does not exist yet at this step.
  return parseClaim(found.beat.claim, recording.addressesAt(recording.length))
}

/** At the end of a run, the headline of the last key step if it is still true. The last event is often a heartbeat. */
export function finalKeyStepClaim(opened: OpenRun): Sentence | undefined {
  const last = keyStepsOfRun(opened).at(-1)
  const isAtEnd = opened.recording.complete && opened.cursor === opened.length && !isEmbedded
  return isAtEnd && last !== undefined ? currentKeyStepClaim({ ...opened, cursor: last.step }) : undefined
}
