import type { MeanDhtLookupCosts } from './dhtNetworks.ts'
import type { DhtLookupRun } from './lookupComparison.ts'

/** One metric, with its value for the current lookup (`own`) and its mean over many lookups. */
export interface DhtLookupMetric {
  readonly id: string
  readonly label: string
  readonly own: string
  readonly mean: string
}

const PENDING_TEXT = '…'

/** Returns the metrics of a lookup. Timeouts and correctness are included only if some nodes have failed. */
export function getDhtLookupMetrics(run: DhtLookupRun, means: MeanDhtLookupCosts | undefined): DhtLookupMetric[] {
  const count = (
    id: 'hops' | 'messages' | 'timeouts' | 'entries',
    label: string,
    own: number | null,
  ): DhtLookupMetric => ({
    id,
    label,
    own: String(own ?? '–'),
    mean: means?.[id].toFixed(1) ?? PENDING_TEXT,
  })
  const right: DhtLookupMetric = {
    id: 'right',
    label: 'Correct',
    own: run.isCorrect ? 'yes' : 'no',
    mean: means ? `${getPercentOfCorrectDhtLookups(means)}%` : PENDING_TEXT,
  }
  return [
    count('hops', 'Hops', run.hops),
    count('messages', 'Messages', run.sent.length),
    count('entries', 'Entries', run.testbed.entriesOf(run.from)),
    ...(run.testbed.failed.size === 0 ? [] : [count('timeouts', 'Timeouts', run.timeouts), right]),
  ]
}

/** Returns the rounded percentage of correct lookups. The result is 100 only if every lookup was correct. */
export const getPercentOfCorrectDhtLookups = ({ right }: MeanDhtLookupCosts): number =>
  right === 1 ? 100 : Math.min(99, Math.round(100 * right))
