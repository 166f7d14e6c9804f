import { ascendingBy, inclusiveIntegerRange } from '../../../engine/text/collections.ts'
import { activeDependenciesOf } from '../program/dependencies.ts'
import type { Rdd, RddAction, RddDependency } from '../program/types.ts'
import { rddBlockId, type SparkDriverState, type SparkJob, type SparkStage, shuffleFileId } from '../state.ts'

type ShuffleDependency = Extract<RddDependency, { kind: 'shuffle' }>

const partitionsOf = (rdd: Rdd): readonly number[] => inclusiveIntegerRange(0, rdd.partitions - 1)

/** Follows narrow dependencies from an RDD to the nearest shuffles. The search skips RDDs for which `stopsAt` is true. */
function getShuffleDependencies(rdds: readonly Rdd[], last: number, stopsAt?: (rdd: Rdd) => boolean) {
  const shuffles: ShuffleDependency[] = []
  const visited = new Set<number>()
  const visit = (rdd: Rdd): void => {
    if (visited.has(rdd.id) || stopsAt?.(rdd)) return
    visited.add(rdd.id)
    for (const dependency of activeDependenciesOf(rdd)) {
      if (dependency.kind === 'shuffle') shuffles.push(dependency)
      else visit(rdds[dependency.parent] as Rdd)
    }
  }
  visit(rdds[last] as Rdd)
  return shuffles
}

/** Creates one stage for each shuffle in the action's lineage, parents first, and then the result stage. */
export function createJobStages(state: SparkDriverState, action: RddAction, partitions: readonly number[]): SparkJob {
  const { rdds, stages } = state
  const [job, firstStage] = [state.jobs.length, stages.length]
  const shuffleMapStages = new Map<number, SparkStage>()
  const getOrCreateShuffleMapStage = ({ parent, shuffle }: ShuffleDependency): SparkStage =>
    shuffleMapStages.get(shuffle) ?? createStage(parent, shuffle, partitionsOf(rdds[parent] as Rdd))
  const createStage = (rdd: number, shuffle: number | null, stagePartitions: readonly number[]): SparkStage => {
    const parents = getShuffleDependencies(rdds, rdd).map(getOrCreateShuffleMapStage)
    const stage: SparkStage = {
      id: stages.length,
      job,
      rdd,
      shuffle,
      partitions: Object.freeze([...stagePartitions]),
      children: [],
      // The status changes only if `submitStage` finds that the job needs this stage.
      status: 'skipped',
      attempts: 0,
      launches: {},
      failures: {},
    }
    stages.push(stage)
    for (const parent of parents) parent.children.push(stage.id)
    if (shuffle !== null) shuffleMapStages.set(shuffle, stage)
    return stage
  }
  createStage(action.rdd, null, partitions)
  return Object.freeze({ id: job, action, firstStage, finalStage: stages.length - 1 })
}

export const stagesOfSparkJob = ({ stages }: SparkDriverState, job: SparkJob): SparkStage[] =>
  stages.slice(job.firstStage, job.finalStage + 1)

export function findMissingPartitions(state: SparkDriverState, { partitions, shuffle }: SparkStage): number[] {
  return partitions.filter((partition) =>
    shuffle === null ? !(partition in state.taskResults) : !(shuffleFileId(shuffle, partition) in state.mapOutputs),
  )
}

/** Returns the parent stages that lack shuffle files. A fully cached RDD does not need the stages before it. */
export function getMissingParentStages(state: SparkDriverState, stage: SparkStage): SparkStage[] {
  const isFullyCached = (rdd: Rdd) =>
    rdd.isCached && partitionsOf(rdd).every((partition) => rddBlockId(rdd.id, partition) in state.cacheLocations)
  return getShuffleDependencies(state.rdds, stage.rdd, isFullyCached)
    .map(({ shuffle }) => findParentStage(state, stage, shuffle))
    .filter((parent) => findMissingPartitions(state, parent).length > 0)
    .sort(ascendingBy('id'))
}

/** Counts the final stage and the stages whose missing output it needs, directly or indirectly. */
export function countStagesLeftToRun(state: SparkDriverState, { finalStage }: SparkJob): number {
  // A set also visits the items that are added during the loop.
  const needed = new Set([state.stages[finalStage] as SparkStage])
  for (const stage of needed) for (const parent of getMissingParentStages(state, stage)) needed.add(parent)
  return needed.size
}

/**
 * Finds the stage that writes the given shuffle. It searches backward from the child, because the parent is usually
 * close.
 */
function findParentStage({ stages }: SparkDriverState, child: SparkStage, shuffle: number): SparkStage {
  let id = child.id - 1
  while ((stages[id] as SparkStage).shuffle !== shuffle) id--
  return stages[id] as SparkStage
}
