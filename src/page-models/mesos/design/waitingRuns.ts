import { Recorder } from '../../../engine/record/recorder.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import { createMesosExperimentScenario, type MesosConfigInput } from '../../../experiments/mesos/runCluster.ts'
import { getOrCompute } from '../../../protocols/collections.ts'
import { mesosProtocol } from '../../../protocols/mesos/protocol.ts'
import { getMesosOperationsAbout, utilizationOfMesosCluster } from '../../../protocols/mesos/result.ts'
import type { MesosActionInput } from '../../../protocols/mesos/scenario/config.ts'

const agents = { count: 3, cpus: 4, mem_gb: 8 }
const task = { cpus: 4, mem_gb: 4 }
/** The total length of Hadoop's tasks, which is more than the agents can run before the figure ends. */
const HADOOP_WORK_s = 360
export const MESOS_WAITING_GOALS = { wait_s: 15, utilizationPercent: 90 }

/** Runs the cluster, and measures it with the rounding of the time chart, so that a goal agrees with the picture. */
function recordWait(config: MesosConfigInput, actions: readonly MesosActionInput[], until_ms: number) {
  const recorder = new Recorder(mesosProtocol, { ...createMesosExperimentScenario(config, actions, 1), until_ms })
  recorder.advance(Number.POSITIVE_INFINITY)
  const { recording } = recorder
  const frame = recording.frame(recording.length)
  const isPregel = ({ description }: { description: { framework: string } }) => description.framework === 'Pregel'
  const started_us = getMesosOperationsAbout(frame, 'task').find(isPregel)?.invoked_us
  const wait_s = Math.round((started_us ?? frame.now_us) / 1e6 - (actions[0]?.at_ms ?? 0) / 1000)
  const utilizationPercent = Math.round(100 * (utilizationOfMesosCluster(frame).cpus ?? 0))
  const results = {
    wait_s,
    hasStarted: started_us !== undefined,
    utilizationPercent,
    isWaitShort: wait_s <= MESOS_WAITING_GOALS.wait_s,
    isUtilizationHigh: utilizationPercent >= MESOS_WAITING_GOALS.utilizationPercent,
    hasPregelTimedOut: getMesosOperationsAbout(frame, 'offer').some(
      (offer) => isPregel(offer) && fieldsOf(offer.result).outcome === 'rescinded',
    ),
  }
  return { recording, frame, results }
}

export type MesosWaitingRun = ReturnType<typeof recordWait>

const runCache = new Map<string, MesosWaitingRun>()

/**
 * Pregel arrives just after Hadoop has filled the cluster with tasks of this length. With a later arrival, the wait
 * would rise and fall with the length, depending on which task happens to end next.
 */
export function getRunWithTaskLength(duration_s: number): MesosWaitingRun {
  const tasks = [{ ...task, duration_s, count: Math.ceil(HADOOP_WORK_s / duration_s) }]
  return getOrCompute(runCache, `length ${duration_s}`, () =>
    recordWait(
      { agents, frameworks: [{ name: 'Hadoop', tasks }, { name: 'Pregel' }] },
      [{ at_ms: 1000, do: 'submit', framework: 'Pregel', task: { ...task, duration_s: 40 } }],
      70_000,
    ),
  )
}

/** Hadoop gets the first offer and never answers. Pregel needs 4 s to answer an offer. */
export function getRunWithOfferTimeout(offer_timeout_s: number): MesosWaitingRun {
  const tasks = [{ ...task, duration_s: 60 }]
  const frameworks = [
    { name: 'Hadoop', tasks, decision_s: 600 },
    { name: 'Pregel', tasks, decision_s: 4 },
  ]
  return getOrCompute(runCache, `timeout ${offer_timeout_s}`, () =>
    // With one round per second, only the first timeout would just miss a round, which leaves a puzzling gap.
    recordWait({ agents, frameworks, offer_timeout_s, allocation_interval_s: 0.1 }, [], 24_000),
  )
}
