// The analysis of a finished run, as plain data that a worker can send to the page.
import type { Notation } from '../../engine/record/notation.ts'
import type { BlockedWorkExplanation } from '../../engine/run/protocol.ts'
import { notationOf } from '../notationOf.ts'
import { type Conclusion, concludeRun } from '../story/concludeRun.ts'
import type { AnyProtocol, FinishedRun, SuggestedChange } from '../story/labStory.ts'
import type { OutcomeValue } from '../story/outcome.ts'
import type { TestedRun } from './experiment.ts'
import { buildOutcomeTable, type OutcomeTableContent } from './outcomeTable.ts'

export interface OutcomeReport {
  readonly conclusion: Omit<Conclusion, 'statements'> | undefined
  /** The values that the conclusion is about. */
  readonly valuesInConclusion: readonly Pick<OutcomeValue, 'id' | 'isBad'>[]
  readonly table: OutcomeTableContent
}

/** The suggested change and the remedy. Finding either may need more simulations. */
export interface NextChanges {
  readonly suggested: SuggestedChange | undefined
  /** The first piece of unfinished work. */
  readonly stuck: BlockedWorkExplanation | undefined
}

export interface RunAnalysis extends OutcomeReport {
  /** Whether the run has changes, but is too large to repeat without them. */
  readonly isTooLarge: boolean
  /** Undefined until the search has ended, which is after the experiments. */
  readonly next?: NextChanges
}

/** @param askedMeasure the value that answers the user's question, if there is a question. */
export function reportOutcome(protocol: AnyProtocol, tested: TestedRun, askedMeasure?: string): OutcomeReport {
  const concluded = concludeRun(protocol, tested, askedMeasure)
  const valuesInConclusion = concluded?.statements.map(({ value: { id, isBad } }) => ({ id, isBad })) ?? []
  const table = buildOutcomeTable(
    tested,
    valuesInConclusion.map(({ id }) => id),
  )
  const notation = notationOf(protocol, tested.run.scenario)
  return {
    conclusion: concluded && toShownConclusion(concluded, notation),
    valuesInConclusion,
    table: writeTable(table, notation),
  }
}

function toShownConclusion(whole: Conclusion, { write, writeSentence }: Notation): OutcomeReport['conclusion'] {
  const { statements: _, says, moment, ...conclusion } = whole
  return { ...conclusion, says: writeSentence(says), moment: moment && { ...moment, subject: write(moment.subject) } }
}

const writeTable = ({ columns, rows }: OutcomeTableContent, { write }: Notation): OutcomeTableContent => ({
  columns: columns.map((column) => ({ ...column, title: write(column.title), fullTitle: write(column.fullTitle) })),
  rows: rows.map((row) => ({
    ...row,
    label: write(row.label),
    text: write(row.text),
    cells: row.cells.map((cell) => cell && write(cell)),
    ...(row.note && { note: { ...row.note, title: write(row.note.title), text: write(row.note.text) } }),
  })),
})

export function findNextChanges(protocol: AnyProtocol, run: FinishedRun): NextChanges {
  const { story, progress } = protocol
  const { write } = notationOf(protocol, run.scenario)
  const found = story?.suggest?.(run)
  const suggested = found && { ...found, question: write(found.question), label: write(found.label) }
  const [stuck] = progress?.stuck?.(run.end, run.scenario) ?? []
  // The copy reads the remedy, which starts the search for it.
  return { suggested, stuck: stuck && { ...stuck } }
}
