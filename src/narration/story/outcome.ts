// The outcome of a run as data. Experiments compare these values, and the page shows them in a table.
import type { Address } from '../../engine/kernel/role.ts'
import type { Microseconds } from '../../engine/kernel/time.ts'
import { formatWithSeparators } from '../../engine/text/plural.ts'

export type Reading =
  | { readonly type: 'text'; readonly text: string }
  | { readonly type: 'count'; readonly count: number; readonly total?: number | undefined }
  | { readonly type: 'time'; readonly time_us: Microseconds }

/** One thing that a user can observe at the end of a run. */
export interface OutcomeValue {
  /**
   * Identifies the value in every run of the scenario. It is a kind, such as `jobTime`, or a kind and a name, such as
   * `replicas:blk_1`.
   */
  readonly id: string
  /** Such as "Map tasks done". It must be unique in the outcome. */
  readonly label: string
  readonly reading: Reading
  /** The complete text, if the reading is shortened. Runs are compared by it. */
  readonly fullText?: string | undefined
  /** Whether the value shows a failure. Undefined if it is neither a failure nor a success, or if that is unknown. */
  readonly isBad?: boolean | undefined
  /** Whether the table needs the value only if it is bad or differs, such as the replicas of one of many blocks. */
  readonly isDetail?: boolean | undefined
  /** If the value is a result of a request, the index of that action in the scenario. */
  readonly request?: number | undefined
  /** If the value reports an event, such as a reply or an election, its step. No later change can be its cause. */
  readonly settledStep?: number | undefined
  /** The nodes in the figure that show the value. */
  readonly evidence?: readonly Address[] | undefined
  /** A caption for the evidence of a failure. */
  readonly note?: { readonly title: string; readonly text: string; readonly isAboutKeys?: boolean } | undefined
}

export const textReading = (text: string): Reading => ({ type: 'text', text })
export const countReading = (count: number, total?: number): Reading => ({ type: 'count', count, total })
export const timeReading = (time_us: Microseconds): Reading => ({ type: 'time', time_us })

export function formatOutcomeTime(time_us: Microseconds): string {
  if (time_us >= 999_500) return `${Number((time_us / 1e6).toFixed(1))} s`
  return `${Number((time_us / 1e3).toFixed(time_us < 1e4 ? 1 : 0))} ms`
}

export function formatReading(reading: Reading): string {
  if (reading.type === 'text') return reading.text
  if (reading.type === 'time') return formatOutcomeTime(reading.time_us)
  const { count, total } = reading
  return `${formatWithSeparators(count)}${total === undefined ? '' : ` of ${formatWithSeparators(total)}`}`
}

/** Returns undefined for a text. */
export const numberOfReading = (reading: Reading): number | undefined =>
  reading.type === 'time' ? reading.time_us : reading.type === 'count' ? reading.count : undefined

/** Times are compared at the precision that the page shows. */
export const areSameValue = (a: OutcomeValue | undefined, b: OutcomeValue | undefined): boolean =>
  a === undefined || b === undefined
    ? a === b
    : formatReading(a.reading) === formatReading(b.reading) && a.fullText === b.fullText && !a.isBad === !b.isBad

/** Returns the first value that has this ID, or else the first value of this kind. */
export const findOutcomeValue = <Value extends OutcomeValue>(
  values: readonly Value[],
  idOrKind: string,
): Value | undefined =>
  values.find(({ id }) => id === idOrKind) ?? values.find(({ id }) => id.startsWith(`${idOrKind}:`))
