import type { UserOperation, World } from '../../engine/kernel/world.ts'
import { findOperationById } from '../../engine/kernel/world.ts'
import { countersOf } from './counters.ts'
import { formatFailureCode } from './failureCodes.ts'
import { combinerFault } from './functions/combinerFault.ts'
import { writeResultOf } from './hdfs/writeOutcomes.ts'
import { parseOutputFile, reduceReportOf } from './outputFile.ts'
import { groupsIn } from './pairs.ts'
import {
  type AttemptId,
  type AttemptRecord,
  attemptId,
  type Job,
  type MapReduceState,
  type Task,
  type TaskKind,
  type Value,
} from './state.ts'
import { toText, valueToText } from './text.ts'
import { type Cluster, clusterOf, contentOf, outputBlocks } from './world.ts'

/** Returns the result of a run as the command-line tool prints it. The field names are part of the result format. */
export function result(world: World<MapReduceState>): Record<string, unknown> {
  const cluster = clusterOf(world)
  const { job } = cluster.master
  const combined = combinerFault(cluster)
  const lasted = job === null ? undefined : findOperationById(world.operations, job.operation)
  const failure = job?.why ?? cluster.client.why
  return {
    status: statusOf(cluster),
    why: failure ? formatFailureCode(failure) : combined ? `${combined.change}. ${combined.reason}` : null,
    output: outputOf(world),
    grouped: job === null ? {} : grouped(job, cluster),
    counters: counters(job),
    attempts: job === null ? [] : attempts(job, world),
    blocks: Object.entries(cluster.namenode.files).flatMap(([file, blocks]) =>
      blocks.map(({ bytes, replicas }, index) => ({ file, index, bytes, replicas: [...replicas] })),
    ),
    reads: asked(world, 'read'),
    writes: asked(world, 'write', (write) => ({
      client: write.node,
      ...writeResultOf(write, cluster.namenode),
    })),
    appends: asked(world, 'append'),
    rebalances: asked(world, 'rebalance'),
    makespan_us: lasted?.returned_us === undefined ? null : lasted.returned_us - lasted.invoked_us,
  }
}

/** Returns the users' HDFS requests of one kind, with their results. */
function asked(
  { operations }: World<MapReduceState>,
  verb: string,
  detailsOf?: (operation: UserOperation) => object,
): object[] {
  return operations
    .filter(({ description }) => (description as { do: string }).do === verb)
    .map((operation) => ({
      ...(operation.description as object),
      ...(operation.result as object | undefined),
      ...detailsOf?.(operation),
    }))
}

function statusOf({ client, master }: Cluster): 'waiting' | 'running' | 'done' | 'failed' {
  if (master.job?.phase === 'done' || master.job?.phase === 'failed') return master.job.phase
  if (client.phase === 'failed') return 'failed'
  return client.phase === 'idle' ? 'waiting' : 'running'
}

/** Returns the pairs in each output file in HDFS. */
export function outputOf(world: World<MapReduceState>) {
  const { master, namenode, workers } = clusterOf(world)
  return (master.job?.reduces ?? []).flatMap((_, reducer) => {
    const blocks = outputBlocks(namenode, reducer)
    const content = blocks && contentOf(blocks, workers)
    if (content === undefined) return []
    const pairs = parseOutputFile(content, reduceReportOf(world, reducer)?.stringLines)
    return [{ reducer, pairs: pairs.map(([key, value]) => [toText(key), valueToText(value)] as const) }]
  })
}

/** Each key with its values in the order in which they were reduced. */
function grouped({ reduces }: Job, { workers }: Cluster): Record<string, readonly Value[]> {
  const groups = reduces.flatMap(({ winner }, task) => {
    if (winner === null) return []
    const { state } = workers.find(({ name }) => name === winner.worker) ?? {}
    const data = state?.reduces[attemptId('reduce', task, winner.attempt)]?.grouped ?? ''
    return groupsIn(data)
  })
  return Object.fromEntries(groups.map(([key, values]) => [toText(key), values.map(valueToText)]))
}

/**
 * Returns Hadoop's counters: `TaskCounter` for the successful attempts, and `JobCounter` for all launched attempts. An
 * attempt that was lost with its worker, or stopped because another attempt won, counts as killed instead of failed.
 */
export function counters(job: Job | null): Record<string, number> {
  const maps = job?.maps ?? []
  const reduces = job?.reduces ?? []
  const launched = maps.flatMap(({ attempts }) => attempts)
  return {
    ...countersOf(
      maps.flatMap(({ report }) => report ?? []),
      reduces.flatMap(({ winner }) => winner?.report ?? []),
    ),
    DATA_LOCAL_MAPS: launched.filter(({ locality }) => locality === 'node').length,
    RACK_LOCAL_MAPS: launched.filter(({ locality }) => locality === 'rack').length,
    NUM_FAILED_MAPS: attemptsThatAre(maps, 'failed'),
    NUM_FAILED_REDUCES: attemptsThatAre(reduces, 'failed'),
    NUM_KILLED_MAPS: attemptsThatAre(maps, 'killed', 'lost'),
    NUM_KILLED_REDUCES: attemptsThatAre(reduces, 'killed', 'lost'),
  }
}

function attemptsThatAre(tasks: readonly Task[], ...states: AttemptRecord['state'][]): number {
  return tasks.flatMap(({ attempts }) => attempts.filter(({ state }) => states.includes(state))).length
}

function attempts({ maps, reduces }: Job, world: World<MapReduceState>) {
  const all = (tasks: readonly Task[], kind: TaskKind) =>
    tasks.flatMap(({ id, attempts }, task) =>
      attempts.map((record) => attempt(id, attemptId(kind, task, record.attempt), record, world)),
    )
  return [...all(maps, 'map'), ...all(reduces, 'reduce')]
}

function attempt(task: string, id: AttemptId, record: AttemptRecord, world: World<MapReduceState>) {
  const { attempt, worker, state, locality, backup, operation, why } = record
  const times = findOperationById(world.operations, operation)
  return {
    task,
    attempt,
    id,
    node: worker,
    state,
    started_us: times?.invoked_us ?? null,
    ended_us: times?.returned_us ?? null,
    locality,
    backup,
    why: why && formatFailureCode(why),
  }
}
