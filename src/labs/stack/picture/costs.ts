import { Frame } from '../../../engine/record/frame.ts'
import type { Step } from '../../../engine/record/step.ts'
import { isJobRunning } from '../../../protocols/mapreduce/world.ts'
import { formatShortList } from '../../../protocols/mesos/messages.ts'
import {
  layerConsidersAlive,
  mapReduceClusterIn,
  STACK_LAYERS,
  type StackLayer,
} from '../../../protocols/stack/layers.ts'
import { stackRingId } from '../../../protocols/stack/parts.ts'
import { LAYER_HEALTH_PROPERTIES, stackProperties } from '../../../protocols/stack/properties.ts'
import { taken } from './outages.ts'
import { type Picture, pictureOf } from './picture.ts'
import { counted, total } from './words.ts'

type Failure = NonNullable<Picture['failure']>

/** The effect of a crash on one layer up to the current step. It reveals nothing about later steps. */
export interface Cost {
  readonly layer: StackLayer
  readonly detectionStep: Step<unknown> | undefined
  /** The time for which the layer has considered the crashed machine alive, in seconds. */
  readonly undetected_s: number
  readonly isUndetected: boolean
  readonly when: string
  readonly why: string
  readonly lost: string | undefined
  readonly repair: string | undefined
  /** The time until the layer's property held again, if the layer lost something. */
  readonly recoveryTime: string | undefined
}

const secondsBetween = (died: Step<unknown>, time_us: number) => (time_us - died.time_us) / 1e6
export const secondsSince = (died: Step<unknown>, time_us: number): string =>
  `${secondsBetween(died, time_us).toFixed(1)} s`

export function costsOf(picture: Picture): Cost[] {
  const { frame, failure } = picture
  if (failure === undefined) return []
  const { crashStep, machine } = failure
  const back = taken(failure.recoveryStep, frame.cursor)
  const [why, lost, mended] = [reasons(picture, failure), losses(picture, failure), repairs(picture, failure)]
  return STACK_LAYERS.map((layer) => {
    const step = taken(failure.detectionSteps.get(layer), frame.cursor)
    const noticed = step === crashStep ? undefined : step
    const end = step ?? back
    const whole = lost[layer] ? wholeAt(frame, layer, crashStep.index + 1) : undefined
    const unconcerned = step
      ? `Was not using ${machine}`
      : `${machine} recovered ${layer === 'mapreduce' && mended[layer] ? 'quickly, but lost its tasks' : 'before the crash was detected'}`
    return {
      layer,
      detectionStep: noticed,
      undetected_s: secondsBetween(crashStep, end?.time_us ?? frame.now_us),
      isUndetected: end === undefined,
      when: noticed ? secondsSince(crashStep, noticed.time_us) : end ? 'never' : 'not yet',
      why: end && !noticed ? unconcerned : why[layer],
      lost: lost[layer] || undefined,
      repair:
        mended[layer] ||
        (back && whole && layerConsidersAlive(frame, layer, machine) ? 'machine recovered' : undefined),
      recoveryTime: whole && secondsSince(crashStep, whole.time_us),
    }
  })
}

/** Returns the first step from `start` at which the layer's property becomes true again. */
function wholeAt({ recording, cursor }: Frame<unknown>, layer: StackLayer, start: number): Step<unknown> | undefined {
  const place = stackProperties.properties.findIndex(({ name }) => name === LAYER_HEALTH_PROPERTIES[layer])
  const holds = (index: number) => recording.step(index)?.verdicts[place]?.holds
  for (let index = start; index <= cursor; index++) if (holds(index) && !holds(index - 1)) return recording.step(index)
  return undefined
}

function reasons({ frame, config: { parts } }: Picture, { detectionSteps }: Failure): Record<StackLayer, string> {
  const step = taken(detectionSteps.get('mapreduce'), frame.cursor)
  const pings = `${parts.mapreduce.timeout_s} s`
  const waiting = isJobRunning(mapReduceClusterIn(frame))
    ? `Needs a Mesos report or ${pings} timeout`
    : 'Pings workers only during a job'
  return {
    mapreduce:
      step === undefined
        ? waiting
        : Object(step.input).kind === 'lost'
          ? 'Mesos reported a lost task'
          : `Pings timed out after ${pings}`,
    mesos: `Waits for 5 missed reports, ${parts.mesos.report_interval_s} s apart`,
    hdfs: `Waits ${parts.mapreduce.datanode_timeout_s} s, since copying is costly`,
    chord: `Probes neighbors every ${parts.chord.stabilize_s} s`,
    quorum: 'Learns of crashes from Chord',
  }
}

function losses({ config: { machines } }: Picture, { lost, world }: Failure): Record<StackLayer, string | false> {
  const job = mapReduceClusterIn(world)
  const copies = total(
    job.workers.filter(({ name, isUp }) => isUp || name === lost.name),
    ({ state }) => Object.keys(state.blocks).length,
  )
  return {
    mapreduce:
      isJobRunning(job) && formatShortList(lost.tasks.filter(({ is }) => is === 'lost').map(({ task }) => task)),
    mesos: `${machines.cpus} of ${machines.count * machines.cpus} CPUs`,
    hdfs: lost.blocks.length > 0 && `${lost.blocks.length} of ${copies} replicas`,
    chord: `node ${stackRingId(lost.name)}`,
    quorum: lost.words.size > 0 && `a replica of ${counted(lost.words.size, 'key')}`,
  }
}

function repairs({ frame, config }: Picture, failure: Failure): Record<StackLayer, string | false> {
  const { machine, crashStep, detectionSteps, recoveryStep, world } = failure
  const tasksAt = (moment: Frame<unknown>) => {
    const { job } = mapReduceClusterIn(moment).master
    return [...(job?.maps ?? []), ...(job?.reduces ?? [])]
  }
  const then = tasksAt(world)
  const again = tasksAt(frame).filter(({ attempts }, i) =>
    attempts.slice((then[i]?.attempts.length || 1) - 1, -1).some(({ worker }) => worker === machine),
  )
  const goesWithout = (layer: StackLayer) =>
    !taken(recoveryStep, frame.cursor) && taken(detectionSteps.get(layer), frame.cursor) !== undefined
  const copied = (layer: StackLayer, what: 'blocks' | 'words') => {
    // Replicas that are copied after the layer has recovered belong to a different crash.
    const end = wholeAt(frame, layer, crashStep.index + 1)
    const { machines } = pictureOf(end ? new Frame(frame.recording, end.index) : frame, config, failure)
    const count = total(machines, ({ inherited }) => inherited[what].length)
    return count > 0 && `${count} re-replicated`
  }
  return {
    mapreduce: again.length > 0 && `restarted ${formatShortList(again.map(({ id }) => id))}`,
    mesos: goesWithout('mesos') && 'agent removed',
    hdfs: copied('hdfs', 'blocks'),
    chord: goesWithout('chord') && 'ring repaired',
    quorum: copied('quorum', 'words'),
  }
}
