import { cross, least, range } from 'd3-array'
import { createRecord } from '../../../engine/text/collections.ts'
import { getOrCompute, mapRecordValues } from '../../../protocols/collections.ts'
import { ALLOCATION_MODULES, dominantShare } from '../../../protocols/mesos/allocator/modules.ts'
import { EXAMPLE_ALLOCATION_RULES, EXAMPLE_TASK_LIMITS, type ExampleAllocationRule } from './urlState.ts'

export const MANUAL_OFFER_CLUSTER = { cpus: 12, mem_gb: 24 }
type TaskSize = typeof MANUAL_OFFER_CLUSTER
type TaskSizes = readonly [hadoop: TaskSize, pregel: TaskSize]
const KINDS = ['cpus', 'mem_gb'] as const
/** The sizes are chosen so that taking turns or comparing only CPUs differs from DRF. */
const MANUAL_OFFER_SIZES: TaskSizes = [
  { cpus: 4, mem_gb: 2 },
  { cpus: 1, mem_gb: 3 },
]

const createFrameworks = (sizes: TaskSizes) =>
  sizes.map((task, i) => ({ name: i ? 'Pregel' : 'Hadoop', task, held: { cpus: 0, mem_gb: 0 }, share: 0, fits: true }))

export type FrameworkWithOneTaskSize = ReturnType<typeof createFrameworks>[number]

function launchTask(served: FrameworkWithOneTaskSize, frameworks: readonly FrameworkWithOneTaskSize[]): void {
  for (const kind of KINDS) served.held[kind] += served.task[kind]
  served.share = dominantShare(served.held, MANUAL_OFFER_CLUSTER).dominant
  for (const one of frameworks)
    one.fits = KINDS.every(
      (kind) => frameworks.reduce((used, { held }) => used + held[kind], one.task[kind]) <= MANUAL_OFFER_CLUSTER[kind],
    )
}

/** Replays the user's offers, given as the frameworks' initials. Each offer starts one task if the task fits. */
export function replayManualOffers(initials: string) {
  const frameworks = createFrameworks(MANUAL_OFFER_SIZES)
  let wronglyServed: string | null = null
  for (const initial of initials) {
    const served = frameworks.find(({ name, fits }) => fits && name[0] === initial)
    if (!served) continue
    if (frameworks.some(({ share, fits }) => fits && share < served.share)) wronglyServed ??= served.name
    launchTask(served, frameworks)
  }
  return { frameworks, wronglyServed, isFull: !frameworks.some(({ fits }) => fits) }
}

/** Starts one task per offer until no task fits. `loser` runs fewer tasks than would fit into half of the cluster. */
export function fillClusterByRule(rule: ExampleAllocationRule, sizes: TaskSizes) {
  const frameworks = createFrameworks(sizes)
  const countTasks = ({ held, task }: FrameworkWithOneTaskSize) => held.cpus / task.cpus
  const sortKey = (one: FrameworkWithOneTaskSize) =>
    rule === 'turns' ? countTasks(one) : ALLOCATION_MODULES[rule].sortKey(one.held, 1, 0, MANUAL_OFFER_CLUSTER)
  // As in the master, a tie goes to the framework that has had fewer offers.
  const pick = () =>
    least(
      frameworks.filter(({ fits }) => fits),
      (a, b) => sortKey(a) - sortKey(b) || countTasks(a) - countTasks(b),
    )
  for (let served = pick(); served; served = pick()) launchTask(served, frameworks)
  const counts = frameworks.map((one) => ({
    name: one.name,
    shared: countTasks(one),
    fixed: Math.floor(0.5 / dominantShare(one.task, MANUAL_OFFER_CLUSTER).dominant),
  }))
  const loser = counts.find(({ shared, fixed }) => shared < fixed)
  return { frameworks, counts, loser: loser?.name ?? null, isUnfair: loser !== undefined }
}

/** DRF protects a fixed half exactly only if tasks are divisible. If Hadoop needs 4 CPUs, Pregel loses. */
export const getLargeTaskSizes = (cpus: number): TaskSizes => [
  { cpus, mem_gb: 2 },
  { cpus: 1, mem_gb: 1 },
]

/** The task sizes that the user can choose, sorted by CPUs and then by memory. */
const EXAMPLE_TASK_SIZES = cross(
  range(EXAMPLE_TASK_LIMITS.cpus),
  range(EXAMPLE_TASK_LIMITS.mem_gb),
  (cpus, mem_gb) => ({ cpus: cpus + 1, mem_gb: mem_gb + 1 }),
)
const outcomeCache = new Map<ExampleAllocationRule, { hadoop: TaskSize; pregel: TaskSize; isUnfair: boolean }[]>()

/** Fills the cluster for every pair of task sizes that the user can choose. */
export const tryRuleOnAllTaskSizes = (rule: ExampleAllocationRule) =>
  getOrCompute(outcomeCache, rule, () =>
    cross(EXAMPLE_TASK_SIZES, EXAMPLE_TASK_SIZES, (hadoop, pregel) => ({
      hadoop,
      pregel,
      isUnfair: fillClusterByRule(rule, [hadoop, pregel]).isUnfair,
    })),
  )

/** Says for each rule whether it is unfair with these sizes, and for how many of all pairs of sizes it is unfair. */
export function compareAllocationRules(sizes: TaskSizes) {
  const outcomes = createRecord(EXAMPLE_ALLOCATION_RULES, tryRuleOnAllTaskSizes)
  return {
    isUnfairWith: createRecord(EXAMPLE_ALLOCATION_RULES, (rule) => fillClusterByRule(rule, sizes).isUnfair),
    // The sum counts such a framework's dominant share twice.
    withEqualShares: sizes.filter(
      ({ cpus, mem_gb }) => cpus * MANUAL_OFFER_CLUSTER.mem_gb === mem_gb * MANUAL_OFFER_CLUSTER.cpus,
    ).length,
    losses: {
      pairs: EXAMPLE_TASK_SIZES.length ** 2,
      ...mapRecordValues(outcomes, (pairs) => pairs.filter(({ isUnfair }) => isUnfair).length),
    },
  }
}
