// The outcome as a table: one row for each value, and one column for each run without a change.
import { sentenceToText } from '../../engine/record/stepNote.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { distinctItems } from '../../engine/text/collections.ts'
import { LIST_WITHOUT_SERIAL_COMMA } from '../../engine/text/plural.ts'
import type { RunChange } from '../story/labStory.ts'
import { formatReading, type OutcomeValue } from '../story/outcome.ts'
import type { CauseExperiment, OutcomeDifference, TestedRun } from './experiment.ts'
import { isRecovery } from './faultActions.ts'

/** The size of the table beside the figure. */
export const OUTCOME_TABLE_PREVIEW = { rows: 5, columns: 3 } as const

/** More numbered rows than this would crowd the figure with marks. */
const MAX_ROWS_WITH_EVIDENCE = 3

/** The text for a value that a run does not have, such as the end of a job that never ends. */
export const MISSING_VALUE_TEXT = '–'

export interface OutcomeRow extends Pick<OutcomeValue, 'id' | 'label' | 'isBad' | 'evidence' | 'note'> {
  /** The value in the user's run. */
  readonly text: string
  /** The value in each column's run, or undefined where it is the same. */
  readonly cells: readonly (string | undefined)[]
}

/** A run without some changes. */
export interface OutcomeColumn {
  readonly title: string
  /** Names the changes in full, even if the column has no space for that. */
  readonly fullTitle: string
  readonly scenario: Scenario
}

export interface OutcomeTableContent {
  readonly columns: readonly OutcomeColumn[]
  readonly rows: readonly OutcomeRow[]
}

/**
 * Orders the table so that its first rows and columns show the most: the values of the conclusion and the changes that
 * have altered them, then the user's other changes. A detail that is fine in every run has no row.
 *
 * @param toldIds the values that the conclusion is about.
 */
export function buildOutcomeTable(
  { outcome, experiments }: TestedRun,
  toldIds: readonly string[],
): OutcomeTableContent {
  const rankColumn = ({ explainedIds, changes: [change] }: CauseExperiment) => {
    if (explainedIds.size === 0) return 4
    const isTold = toldIds.some((id) => explainedIds.has(id))
    if (isTold && change.isByUser) return 0
    return change.isByUser && !isRecovery(change) ? 1 : isTold ? 2 : 3
  }
  // A run that lacks more than its change is shown only as the evidence for the conclusion, and its title names all.
  const isShown = ({ alsoRemoved, explainedIds }: CauseExperiment) =>
    alsoRemoved.length === 0 || toldIds.some((id) => explainedIds.has(id))
  const ordered = experiments.filter(isShown).sort((a, b) => rankColumn(a) - rankColumn(b))
  const differences = ordered.map(({ differences }) => new Map(differences.map((one) => [one.id, one])))
  const values = new Map(outcome.map((value) => [value.id, value]))
  const labels = new Map([...outcome, ...ordered.flatMap((one) => one.differences)].map(({ id, label }) => [id, label]))
  const rankRow = (id: string) => {
    const value = values.get(id)
    // That another run lacks a value, or has a value of its own, says less than two values that differ.
    const column = differences.findIndex((all) => isComparable(all.get(id)))
    if (toldIds.includes(id)) return 0
    if (column >= 0 && column < OUTCOME_TABLE_PREVIEW.columns) return 1
    if (value?.isBad || (value && !value.isDetail)) return 2
    // A run that ends early lacks many details of the other runs, and they are all fine.
    const hasRow = (other: OutcomeDifference | undefined) =>
      other && (isComparable(other) || value || !other.without?.isDetail)
    return differences.some((all) => hasRow(all.get(id))) ? 3 : undefined
  }
  const rows = [...labels]
    .flatMap(([id, label]) => {
      const rank = rankRow(id)
      return rank === undefined ? [] : { id, label, rank }
    })
    .sort((a, b) => a.rank - b.rank || toldIds.indexOf(a.id) - toldIds.indexOf(b.id))
    .map(({ id, label, rank }, i): OutcomeRow => {
      const value = values.get(id)
      const isMarked = i < MAX_ROWS_WITH_EVIDENCE && (rank === 1 || value?.isBad || differences[0]?.has(id))
      return {
        id,
        label,
        text: formatCell(value),
        isBad: value?.isBad,
        ...(isMarked && { evidence: value?.evidence, note: value?.note }),
        cells: differences.map((all) => (all.has(id) ? formatCell(all.get(id)?.without) : undefined)),
      }
    })
  const columns = ordered.map(({ changes, alsoRemoved, repeated }) => {
    const removed = [...changes, ...alsoRemoved]
    return {
      title: formatColumnTitle(removed),
      fullTitle: `Without ${LIST_WITHOUT_SERIAL_COMMA.format(removed.map(({ name }) => sentenceToText(name)))}`,
      scenario: repeated.scenario,
    }
  })
  return { columns, rows }
}

const isComparable = ({ value, without }: Partial<OutcomeDifference> = {}): boolean =>
  Boolean((value && without) || value?.isBad || without?.isBad)

const formatCell = (value: OutcomeValue | undefined) => (value ? formatReading(value.reading) : MISSING_VALUE_TEXT)

/** Returns a title such as "Without the crashes of w1 and w2", or "With R = 2" for a setting. */
function formatColumnTitle(changes: readonly RunChange[]): string {
  const originals = changes.flatMap(({ originalSetting }) => originalSetting ?? [])
  if (originals.length === changes.length) return `With ${LIST_WITHOUT_SERIAL_COMMA.format(originals)}`
  const names = changes.map(({ shortName }) => shortName)
  const [start = '', ...otherStarts] = distinctItems(names.map((name) => /^the \S+ of /.exec(name)?.[0]))
  const shared = otherStarts.length === 0 ? start : ''
  const noun = names.length > 1 ? shared.replace(/(crash|loss) of /, '$1es of ') : shared
  return `Without ${noun}${LIST_WITHOUT_SERIAL_COMMA.format(names.map((name) => name.slice(shared.length)))}`
}
