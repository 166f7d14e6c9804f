import type { Means } from './field.ts'
import type { Trip } from './race.ts'

/** One metric, with its value for the current lookup (`own`) and its mean over many lookups. */
export interface Count {
  readonly id: keyof typeof LABELS
  readonly label: string
  readonly own: string
  readonly mean: string
}

const LABELS = {
  hops: 'Hops',
  messages: 'Messages',
  entries: 'Entries',
  timeouts: 'Timeouts',
  right: 'Correct',
}

const NOT_YET = '…'

/** Returns the metrics of a lookup. Timeouts and correctness are included only if some nodes have failed. */
export function countsOf(trip: Trip, means: Means | undefined): Count[] {
  const count = (id: 'hops' | 'messages' | 'timeouts' | 'entries', own: number | null): Count => ({
    id,
    label: LABELS[id],
    own: String(own ?? '–'),
    mean: means?.[id].toFixed(1) ?? NOT_YET,
  })
  const right: Count = {
    id: 'right',
    label: LABELS.right,
    own: trip.isCorrect ? 'yes' : 'no',
    mean: means ? `${percentRight(means)}%` : NOT_YET,
  }
  return [
    count('hops', trip.hops),
    count('messages', trip.sent.length),
    count('entries', trip.testbed.entriesOf(trip.from)),
    ...(trip.testbed.failed.size === 0 ? [] : [count('timeouts', trip.timeouts), right]),
  ]
}

/** Returns the rounded percentage of correct lookups. The result is 100 only if every lookup was correct. */
export const percentRight = ({ right }: Means): number => (right === 1 ? 100 : Math.min(99, Math.round(100 * right)))
