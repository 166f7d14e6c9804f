import type { Notation } from '../../engine/record/notation.ts'
import { sentenceToText } from '../../engine/record/stepNote.ts'
import { distinctItems } from '../../engine/text/collections.ts'
import { formatReading, type OutcomeValue } from '../story/outcome.ts'
import type { OutcomeDifference, TestedRun } from './experiment.ts'
import { isBeforeValue } from './findCauses.ts'

/** A change and the values that it alters, as plain data. */
export interface DescribedCause {
  readonly change: string
  readonly matters: boolean
  /** `value` or `without` is null if that run lacks the value. */
  readonly differences: readonly {
    readonly measure: string
    readonly value: string | null
    readonly without: string | null
  }[]
}

/** If a change alters a value only together with others, `without` is from the run without all of them. */
export function describeCauses({ experiments }: TestedRun, write: Notation['write']): DescribedCause[] {
  const formatOrNull = (value: OutcomeValue | undefined) => (value ? write(formatReading(value.reading)) : null)
  return distinctItems(experiments.flatMap(({ changes }) => changes)).map((change) => {
    const own = experiments
      .filter(({ changes }) => changes.includes(change))
      .sort((a, b) => a.changes.length - b.changes.length)
      .flatMap(({ differences, explainedIds }) =>
        differences.filter(({ id, value }) => explainedIds.has(id) && isBeforeValue(change, value)),
      )
    const differences = Array.from(Map.groupBy(own, ({ id }) => id).values(), ([first]) => {
      const { label, value, without } = first as OutcomeDifference
      return { measure: write(label), value: formatOrNull(value), without: formatOrNull(without) }
    })
    return { change: write(sentenceToText(change.name)), matters: differences.length > 0, differences }
  })
}
