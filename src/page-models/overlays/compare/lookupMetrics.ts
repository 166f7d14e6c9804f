import type { DhtMeanMetrics } from './dhtNetworks.ts'
import type { DhtLookupRun } from './lookupComparison.ts'

/** One metric, with its value for the current lookup (`own`) and its mean over many lookups. */
export interface DhtLookupMetric {
  readonly id: keyof typeof LABELS
  readonly label: string
  readonly own: string
  readonly mean: string
}

const LABELS = { hops: 'Hops', messages: 'Messages', entries: 'Entries', timeouts: 'Timeouts', right: 'Correct' }

const PENDING_TEXT = '…'

/** Returns the metrics of a lookup. Timeouts and correctness are included only if some nodes have failed. */
export function getDhtLookupMetrics(run: DhtLookupRun, means: DhtMeanMetrics | undefined): DhtLookupMetric[] {
  const count = (id: 'hops' | 'messages' | 'timeouts' | 'entries', own: number | null): DhtLookupMetric => ({
    id,
    label: LABELS[id],
    own: String(own ?? '–'),
    mean: means?.[id].toFixed(1) ?? PENDING_TEXT,
  })
  const right: DhtLookupMetric = {
    id: 'right',
    label: LABELS.right,
    own: run.isCorrect ? 'yes' : 'no',
    mean: means ? `${getPercentCorrect(means)}%` : PENDING_TEXT,
  }
  return [
    count('hops', run.hops),
    count('messages', run.sent.length),
    count('entries', run.testbed.entriesOf(run.from)),
    ...(run.testbed.failed.size === 0 ? [] : [count('timeouts', run.timeouts), right]),
  ]
}

/** Returns the rounded percentage of correct lookups. The result is 100 only if every lookup was correct. */
export const getPercentCorrect = ({ right }: DhtMeanMetrics): number =>
  right === 1 ? 100 : Math.min(99, Math.round(100 * right))
