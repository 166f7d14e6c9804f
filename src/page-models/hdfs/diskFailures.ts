import { min } from 'd3-array'
import { RandomStream } from '../../engine/kernel/random.ts'
import type { RunResultSnapshot } from '../../engine/run/resultSnapshot.ts'
import { createArray } from '../../engine/text/collections.ts'
import { createUrlCodecFromFields, urlChoiceField } from '../../engine/text/urlCodec.ts'

export const MEAN_DISK_LIFETIME_DAYS = 1000
export const DISK_FAILURE_DAY_CHOICES = [0, 1, 7, 30, 365, 1000] as const
const DISK_COUNT = 1000
/** Each run has its own seed. The first gives a typical cluster, whose failures are close to their expected number. */
export const DISK_RUN_CHOICES = createArray(10, (i) => i + 1)
/** The replicas of a block are this many disks apart, so that neighbors in the figure do not fail together. */
const REPLICA_DISTANCE = 317
const MAX_DAYS = Math.max(...DISK_FAILURE_DAY_CHOICES)

export const DISK_REPLICA_CHOICES = [1, 2, 3, 4, 5] as const
export const DISK_REPAIR_CHOICES = ['never', 'yearly', 'monthly', 'weekly', 'daily', 'automatic'] as const
const DAYS_BETWEEN_REPAIRS = { never: MAX_DAYS, yearly: 365, monthly: 30, weekly: 7, daily: 1 }
/** Automatic repair takes at most an hour. */
const AUTOMATIC_REPAIRS_PER_DAY = 24

interface DiskFailuresSettings {
  readonly days: number
  readonly replicas: number
  readonly repair: (typeof DISK_REPAIR_CHOICES)[number]
  readonly run?: number
}

export const diskFailuresUrlCodec = createUrlCodecFromFields<Required<DiskFailuresSettings>>({
  days: urlChoiceField<number>(DISK_FAILURE_DAY_CHOICES, 30),
  replicas: urlChoiceField<number>(DISK_REPLICA_CHOICES, 1),
  repair: urlChoiceField<DiskFailuresSettings['repair']>(DISK_REPAIR_CHOICES, 'never'),
  run: urlChoiceField(DISK_RUN_CHOICES, 1),
})

/**
 * Simulates a file with as many blocks as there are disks. A disk is equally likely to fail on every day. Each repair
 * replaces the disks that have failed since the previous repair, and restores every block that still has a replica.
 */
export function simulateDiskFailures({ days, replicas, repair, run = 1 }: DiskFailuresSettings) {
  // Time passes in whole ticks, which are days unless repair is faster than that.
  const [ticksPerDay, period] =
    repair === 'automatic' ? [AUTOMATIC_REPAIRS_PER_DAY, 1] : [1, DAYS_BETWEEN_REPAIRS[repair]]
  const now = days * ticksPerDay
  const nextRepair = (tick: number) => period * Math.ceil(tick / period)
  const random = new RandomStream(run, 'workload')
  const daySurvival = Math.log(1 - 1 / MEAN_DISK_LIFETIME_DAYS)
  const drawLifetime = () => 1 + Math.floor((ticksPerDay * Math.log(1 - random.float())) / daySurvival)
  const firstFailures = createArray(DISK_COUNT, drawLifetime)
  const repairTicks = firstFailures.map((first) => {
    const own: number[] = []
    for (let tick = first; tick <= MAX_DAYS * ticksPerDay; tick = nextRepair(tick) + drawLifetime()) own.push(tick)
    return own.filter((tick) => tick <= now).map(nextRepair)
  })
  const liveReplicas = createArray(DISK_COUNT, (block) => {
    const disks = createArray(replicas, (i) => repairTicks[(block + i * REPLICA_DISTANCE) % DISK_COUNT] ?? [])
    const countLiveBefore = (tick: number) => disks.filter((own) => !own.includes(tick)).length
    return disks.flat().some((tick) => countLiveBefore(tick) === 0) ? 0 : countLiveBefore(nextRepair(now))
  })
  const lost = liveReplicas.filter((count) => count === 0).length
  return {
    liveReplicas,
    lost,
    failed: repairTicks.flat().length,
    firstFailureDay: min(firstFailures, (tick) => Math.ceil(tick / ticksPerDay)) ?? null,
  }
}

/** The chapter calls a file safe if the risk that it loses a block is below this value. */
export const MAX_SAFE_LOSS_RISK = 0.01

/**
 * Returns the probability that the file loses at least one block. A few runs cannot measure such a small risk, so it is
 * calculated: a block is lost if all its disks fail between two repairs. Blocks are treated as independent.
 */
export function calculateBlockLossRisk({ days, replicas, repair }: DiskFailuresSettings): number {
  const period = repair === 'automatic' ? 1 / AUTOMATIC_REPAIRS_PER_DAY : DAYS_BETWEEN_REPAIRS[repair]
  const logSurvival = (length: number) => Math.log1p(-((1 - (1 - 1 / MEAN_DISK_LIFETIME_DAYS) ** length) ** replicas))
  const periods = Math.floor(days / period)
  return -Math.expm1(DISK_COUNT * (periods * logSurvival(period) + logSurvival(Math.max(0, days - periods * period))))
}

/** Computes the results of the page "A thousand disks" for a URL state. */
export async function computeDiskFailuresPageResults(urlState: string): Promise<RunResultSnapshot> {
  const settings = diskFailuresUrlCodec.read(urlState)
  const { failed, lost, firstFailureDay } = simulateDiskFailures(settings)
  return {
    ...settings,
    disks: DISK_COUNT,
    failed,
    lost,
    is_safe: calculateBlockLossRisk(settings) < MAX_SAFE_LOSS_RISK,
    loss_risk_percent: Math.round(100 * calculateBlockLossRisk(settings)),
    first_failure_day: firstFailureDay,
  }
}
