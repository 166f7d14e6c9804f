import { Recorder } from '../../../engine/record/recorder.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import type { Scenario, ScenarioAction } from '../../../engine/scenario/scenario.ts'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type { ChordVariant } from '../../../protocols/chord/settings.ts'
import type { AnyProtocol } from '../../../protocols/registry.ts'
import { type RunParts, splitRunByActions } from '../../../scene/alignment.ts'
import { formatStepNumber } from '../../../scene/stepNumber.ts'
import { recordInSlices } from '../../../store/recordInSlices.ts'
import { describeUserAction } from '../../../ui/timeline/words.ts'
import { counterpart } from './counterpart.ts'
import { underVariant, VARIANTS } from './variants.ts'

/** The step limit for each run. It is low because three runs are kept in memory at once. */
export const MAX_VARIANT_STEPS = 10_000

/**
 * The maximum number of user actions that are replayed in the other variants. Placing each action takes an extra run.
 */
const MAX_CARRIED = 20

/** The run of a scenario under one protocol variant. */
export interface VariantRun {
  readonly variant: ChordVariant
  readonly scenario: Scenario
  readonly recording: Recording<unknown>
  readonly parts: RunParts
  /** Describes the changes to the scenario other than the variant. */
  readonly notes: readonly string[]
}

/** Receives the progress and result of recording the three runs. */
export interface VariantsListener {
  /** Reports how many steps of a variant's run are recorded. */
  progress(variant: ChordVariant, steps: number): void
  /** Receives the runs in the order of `CHORD_VARIANTS`. */
  done(runs: readonly VariantRun[]): void
  failed(error: unknown): void
}

/**
 * Records a scenario under all three variants, in time slices. The scenario's own variant runs first, because the
 * user's actions refer to the steps and messages of that run.
 *
 * @returns a function that stops the recording.
 */
export function recordVariants(
  protocol: AnyProtocol,
  scenario: Scenario,
  listener: VariantsListener,
  maxSteps = MAX_VARIANT_STEPS,
): () => void {
  let stop = () => {}
  let stopped = false
  const cancel = () => {
    stopped = true
    stop()
  }

  function record(variant: ChordVariant, recorder: AnyRecorder): Promise<Recording<unknown>> {
    return new Promise((resolve, reject) => {
      stop = recordInSlices(recorder, maxSteps, {
        onProgress(on) {
          if (stopped) return
          listener.progress(variant, recorder.recording.length)
          if (!on) resolve(recorder.recording)
        },
        onError: reject,
      })
    })
  }

  async function run(variant: ChordVariant, own: VariantRun | undefined): Promise<VariantRun> {
    const adjusted = underVariant(scenario, variant)
    let current = adjusted.scenario
    const notes = [...adjusted.notes]
    let recording = await record(variant, new Recorder(protocol, current))
    let parts = splitRunByActions(recording, current.actions)
    if (own === undefined) return { variant, scenario: current, recording, parts, notes }
    let earliest = 0
    for (const [number, action] of byHand(scenario).entries()) {
      const words = describeUserAction(action, protocol, own.recording)
      const carried =
        number < MAX_CARRIED ? counterpart(action, own, { scenario: current, recording, parts }, earliest) : undefined
      if (carried?.at_step === undefined) {
        notes.push(skippedWords(words, number))
        continue
      }
      const step = formatStepNumber(recording, carried.at_step)
      const ownStep = formatStepNumber(own.recording, action.at_step as number)
      if (step !== ownStep) notes.push(`${words} happens after step ${step} instead of step ${ownStep}`)
      earliest = carried.at_step
      current = { ...current, actions: [...current.actions, carried] }
      recording = await record(variant, new Recorder(protocol, current, { recording, cursor: earliest }))
      parts = splitRunByActions(recording, current.actions)
    }
    return { variant, scenario: current, recording, parts, notes }
  }

  async function all(): Promise<void> {
    const own = await run((scenario.config as ChordConfig).variant, undefined)
    const runs: VariantRun[] = []
    for (const { id } of VARIANTS) runs.push(id === own.variant ? own : await run(id, own))
    if (!stopped) listener.done(runs)
  }

  all().catch((error: unknown) => {
    if (!stopped) listener.failed(error)
  })
  return cancel
}

type AnyRecorder = Recorder<unknown, unknown, unknown, unknown>

/** Returns the user's actions in the order in which they happened. */
function byHand({ actions }: Scenario): ScenarioAction[] {
  return actions
    .filter(({ at_step }) => at_step !== undefined)
    .sort((a, b) => (a.at_step as number) - (b.at_step as number))
}

function skippedWords(words: string, number: number): string {
  return number < MAX_CARRIED
    ? `${words} is skipped, because this version does not send that message`
    : `${words} is skipped, because only ${MAX_CARRIED} manual actions can be replayed`
}
