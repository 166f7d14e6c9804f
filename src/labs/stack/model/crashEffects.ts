import { sum } from 'd3-array'
import { Frame } from '../../../engine/record/frame.ts'
import type { Step } from '../../../engine/record/step.ts'
import { idsOfItems } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { isJobRunning } from '../../../protocols/mapreduce/cluster.ts'
import { formatTruncatedNameList } from '../../../protocols/mesos/messages.ts'
import {
  COMBINED_SYSTEMS_LAYERS,
  type CombinedSystemsLayer,
  getMapReduceClusterInStack,
  layerConsidersMachineAlive,
  listJobTasksInStack,
} from '../../../protocols/stack/layers.ts'
import { ringIdOfMachineOrWord } from '../../../protocols/stack/parts.ts'
import { combinedSystemsProperties, HEALTH_PROPERTY_NAME_BY_LAYER } from '../../../protocols/stack/properties.ts'
import { kindOfStackInput } from './layerNodes.ts'
import { stepIfAtOrBeforeCursor } from './outages.ts'
import { buildCombinedSystemsViewModel, type CombinedSystemsViewModel } from './stackViewModel.ts'

type Failure = NonNullable<CombinedSystemsViewModel['failure']>

/** The effect of a crash on one layer up to the current step. It uses no information from later steps. */
export interface CrashEffectOnLayer {
  readonly layer: CombinedSystemsLayer
  readonly detectionStep: Step | undefined
  /** The time for which the layer has considered the crashed machine alive, in seconds. */
  readonly undetected_s: number
  readonly isUndetected: boolean
  readonly when: string
  readonly why: string
  readonly lost: string | undefined
  readonly repair: string | undefined
  /**
   * The formatted time from the crash until the layer had repaired the damage. Undefined if the layer lost nothing or
   * is not repaired yet.
   */
  readonly recoveryTime: string | undefined
}

const secondsBetween = (died: Step, time_us: number) => (time_us - died.time_us) / 1e6
export const formatSecondsSince = (died: Step, time_us: number): string =>
  `${secondsBetween(died, time_us).toFixed(1)} s`

export function getCrashEffectsOnLayers(model: CombinedSystemsViewModel): CrashEffectOnLayer[] {
  const { frame, failure } = model
  if (failure === undefined) return []
  const { crashStep, machine } = failure
  const back = stepIfAtOrBeforeCursor(failure.recoveryStep, frame.cursor)
  const [why, lost, repair] = [detectionReasons(model, failure), losses(model, failure), repairs(model, failure)]
  return COMBINED_SYSTEMS_LAYERS.map((layer) => {
    const step = stepIfAtOrBeforeCursor(failure.detectionSteps.get(layer), frame.cursor)
    const noticed = step === crashStep ? undefined : step
    const end = step ?? back
    const recoveryStep = lost[layer] ? findRecoveryStep(frame, layer, crashStep.index + 1) : undefined
    const undetectedReason = step
      ? `Was not using ${machine}`
      : `${machine} recovered ${layer === 'mapreduce' && repair[layer] ? 'quickly, but lost its tasks' : 'before the crash was detected'}`
    return {
      layer,
      detectionStep: noticed,
      undetected_s: secondsBetween(crashStep, end?.time_us ?? frame.now_us),
      isUndetected: end === undefined,
      when: noticed ? formatSecondsSince(crashStep, noticed.time_us) : end ? 'never' : 'not yet',
      why: end && !noticed ? undetectedReason : why[layer],
      lost: lost[layer] || undefined,
      repair:
        repair[layer] ||
        (back && recoveryStep && layerConsidersMachineAlive(frame, layer, machine) ? 'machine recovered' : undefined),
      recoveryTime: recoveryStep && formatSecondsSince(crashStep, recoveryStep.time_us),
    }
  })
}

/**
 * Returns the first step, from `start` up to the cursor, at which the layer is healthy again. A layer is healthy if its
 * property in `HEALTH_PROPERTY_NAME_BY_LAYER` holds, such as "all blocks are replicated" for HDFS.
 */
function findRecoveryStep({ recording, cursor }: Frame, layer: CombinedSystemsLayer, start: number): Step | undefined {
  const propertyIndex = combinedSystemsProperties.properties.findIndex(
    ({ name }) => name === HEALTH_PROPERTY_NAME_BY_LAYER[layer],
  )
  const holds = (index: number) => recording.step(index)?.verdicts[propertyIndex]?.holds
  for (let index = start; index <= cursor; index++) if (holds(index) && !holds(index - 1)) return recording.step(index)
  return undefined
}

function detectionReasons(
  { frame, config: { parts } }: CombinedSystemsViewModel,
  { detectionSteps }: Failure,
): Record<CombinedSystemsLayer, string> {
  const step = stepIfAtOrBeforeCursor(detectionSteps.get('mapreduce'), frame.cursor)
  const pings = `${parts.mapreduce.timeout_s} s`
  const waiting = isJobRunning(getMapReduceClusterInStack(frame))
    ? `Needs a Mesos report or ${pings} timeout`
    : 'Pings workers only during a job'
  return {
    mapreduce:
      step === undefined
        ? waiting
        : kindOfStackInput(step.input) === 'lost'
          ? 'Mesos reported a lost task'
          : `Pings timed out after ${pings}`,
    mesos: `Waits for 5 missed reports, ${parts.mesos.report_interval_s} s apart`,
    hdfs: `Waits ${parts.mapreduce.datanode_timeout_s} s, since copying is costly`,
    chord: `Probes neighbors every ${parts.chord.stabilize_s} s`,
    quorum: 'Learns of crashes from Chord',
  }
}

function losses(
  { config: { machines } }: CombinedSystemsViewModel,
  { lost, world }: Failure,
): Record<CombinedSystemsLayer, string | false> {
  const job = getMapReduceClusterInStack(world)
  const copies = sum(
    job.workers.filter(({ name, isUp }) => isUp || name === lost.name),
    ({ state }) => Object.keys(state.blocks).length,
  )
  return {
    mapreduce:
      isJobRunning(job) &&
      formatTruncatedNameList(lost.tasks.filter(({ is }) => is === 'lost').map(({ task }) => task)),
    mesos: `${machines.cpus} of ${machines.count * machines.cpus} CPUs`,
    hdfs: lost.blocks.length > 0 && `${lost.blocks.length} of ${copies} replicas`,
    chord: `node ${ringIdOfMachineOrWord(lost.name)}`,
    quorum: lost.words.size > 0 && `a replica of ${formatCount(lost.words.size, 'key')}`,
  }
}

function repairs(
  { frame, config }: CombinedSystemsViewModel,
  failure: Failure,
): Record<CombinedSystemsLayer, string | false> {
  const { machine, crashStep, detectionSteps, recoveryStep, world } = failure
  const then = listJobTasksInStack(world)
  const restarted = listJobTasksInStack(frame).filter(({ attempts }, i) =>
    attempts.slice((then[i]?.attempts.length || 1) - 1, -1).some(({ worker }) => worker === machine),
  )
  const hasRemovedMachine = (layer: CombinedSystemsLayer) =>
    !stepIfAtOrBeforeCursor(recoveryStep, frame.cursor) &&
    stepIfAtOrBeforeCursor(detectionSteps.get(layer), frame.cursor) !== undefined
  const copied = (layer: CombinedSystemsLayer, kind: 'blocks' | 'words') => {
    // Count new replicas only up to the step at which the layer recovered. Replicas that are created later repair the
    // damage of a different crash.
    const end = findRecoveryStep(frame, layer, crashStep.index + 1)
    const { machines } = buildCombinedSystemsViewModel(
      end ? new Frame(frame.recording, end.index) : frame,
      config,
      failure,
    )
    const count = sum(machines, ({ inherited }) => inherited[kind].length)
    return count > 0 && `${count} re-replicated`
  }
  return {
    mapreduce: restarted.length > 0 && `restarted ${formatTruncatedNameList(idsOfItems(restarted))}`,
    mesos: hasRemovedMachine('mesos') && 'agent removed',
    hdfs: copied('hdfs', 'blocks'),
    chord: hasRemovedMachine('chord') && 'ring repaired',
    quorum: copied('quorum', 'words'),
  }
}
