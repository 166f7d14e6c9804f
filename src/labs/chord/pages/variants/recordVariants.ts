import { sort } from 'd3-array'
import type { RecordingBranchPoint } from '../../../../engine/record/recorder.ts'
import { Recorder } from '../../../../engine/record/recorder.ts'
import type { Recording } from '../../../../engine/record/recording.ts'
import type { AnyProtocol } from '../../../../narration/registry.ts'
import type { ChordAction, ChordScenario } from '../../../../protocols/chord/config.ts'
import type { ChordState } from '../../../../protocols/chord/messages.ts'
import type { ChordVariant } from '../../../../protocols/chord/settings.ts'
import { formatStepNumber } from '../../../../scene/stepNumber.ts'
import { groupStepsByScenarioAction } from '../../../../scene/timeline/runAlignment.ts'
import { recordRunIncrementally } from '../../../../store/session/recordInSlices.ts'
import { describeUserAction } from '../../../../ui/timeline/actionText.ts'
import { type ChordRunWithStepGroups, mapUserActionToOtherRun } from './translateAction.ts'
import { adaptScenarioToVariant, CHORD_VARIANTS } from './variants.ts'

/** The step limit for each run. It is low because three runs are kept in memory at once. */
const MAX_VARIANT_STEPS = 10_000

/**
 * The maximum number of user actions that are repeated in the other two variants. The limit is low because each action
 * requires simulating the run again.
 */
const MAX_REPLAYED_ACTIONS = 20

/** The run of a scenario under one protocol variant. */
export interface ChordVariantRun extends ChordRunWithStepGroups {
  readonly variant: ChordVariant
  /** Notes that tell the user which settings had to change for this variant, such as a longer successor list. */
  readonly notes: readonly string[]
}

/** Receives the progress and result of recording the three runs. */
export interface VariantRecordingCallbacks {
  /** Reports how many steps of a variant's run are recorded. */
  progress(variant: ChordVariant, steps: number): void
  /** Receives the runs in the order of `CHORD_VARIANTS`. */
  done(runs: readonly ChordVariantRun[]): void
  failed(error: unknown): void
}

/**
 * Records a scenario under all three variants, in short time slices so that the page stays responsive.
 *
 * The variant that the scenario specifies runs first. The user's actions refer to steps and messages of that run, and
 * are then mapped to the other two runs.
 *
 * @returns a function that stops the recording.
 */
export function recordChordVariantRuns(
  protocol: AnyProtocol,
  scenario: ChordScenario,
  listener: VariantRecordingCallbacks,
  maxSteps = MAX_VARIANT_STEPS,
): () => void {
  let stop = () => {}
  let stopped = false

  /** Records a run. If `earlier` is given, the run shares its first steps with that recording. */
  async function record(
    scenario: ChordScenario,
    earlier?: RecordingBranchPoint<unknown>,
  ): Promise<ChordRunWithStepGroups> {
    const recorder = new Recorder(protocol, scenario, earlier)
    const recording = recorder.recording as Recording<ChordState>
    await new Promise<void>((resolve, reject) => {
      stop = recordRunIncrementally(recorder, maxSteps, {
        onProgress(isRecording) {
          if (stopped) return
          listener.progress(scenario.config.variant, recording.length)
          if (!isRecording) resolve()
        },
        onError: reject,
      })
    })
    return { scenario, recording, parts: groupStepsByScenarioAction(recording, scenario.actions) }
  }

  async function run(variant: ChordVariant, originalRun?: ChordVariantRun): Promise<ChordVariantRun> {
    const { scenario: adapted, notes } = adaptScenarioToVariant(scenario, variant)
    let current = await record(adapted)
    if (originalRun === undefined) return { ...current, variant, notes }
    let earliest = 0
    for (const [number, action] of getUserActions(scenario).entries()) {
      const description = describeUserAction(action, protocol, originalRun.recording)
      const translated =
        number < MAX_REPLAYED_ACTIONS ? mapUserActionToOtherRun(action, originalRun, current, earliest) : undefined
      if (translated?.at_step === undefined) {
        notes.push(describeSkippedAction(description, number))
        continue
      }
      const { recording } = current
      const step = formatStepNumber(recording, translated.at_step)
      const ownStep = formatStepNumber(originalRun.recording, action.at_step as number)
      if (step !== ownStep) notes.push(`${description} happens after step ${step} instead of step ${ownStep}`)
      earliest = translated.at_step
      const actions = [...current.scenario.actions, translated]
      current = await record({ ...adapted, actions }, { recording, cursor: earliest })
    }
    return { ...current, variant, notes }
  }

  async function all(): Promise<void> {
    const originalRun = await run(scenario.config.variant)
    const runs: ChordVariantRun[] = []
    for (const { id } of CHORD_VARIANTS)
      runs.push(id === originalRun.variant ? originalRun : await run(id, originalRun))
    if (!stopped) listener.done(runs)
  }

  all().catch((error: unknown) => {
    if (!stopped) listener.failed(error)
  })
  return () => {
    stopped = true
    stop()
  }
}

/** Returns the user's actions in the order in which they happened. */
function getUserActions({ actions }: ChordScenario): ChordAction[] {
  return sort(
    actions.filter(({ at_step }) => at_step !== undefined),
    ({ at_step }) => at_step,
  )
}

function describeSkippedAction(description: string, number: number): string {
  return number < MAX_REPLAYED_ACTIONS
    ? `${description} is skipped, because this version does not send that message`
    : `${description} is skipped, because only ${MAX_REPLAYED_ACTIONS} manual actions can be replayed`
}
