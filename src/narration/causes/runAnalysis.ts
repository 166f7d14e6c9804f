// The analysis of a finished run, as plain data that a worker can send to the page.
import type { BlockedWorkExplanation } from '../../engine/run/protocol.ts'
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
  return { conclusion: concluded && withoutStatements(concluded), valuesInConclusion, table }
}

function withoutStatements(whole: Conclusion): OutcomeReport['conclusion'] {
  const { statements: _, ...conclusion } = whole
  return conclusion
}

export function findNextChanges({ story, progress }: AnyProtocol, run: FinishedRun): NextChanges {
  const [stuck] = progress?.stuck?.(run.end, run.scenario) ?? []
  // The copy reads the remedy, which starts the search for it.
  return { suggested: story?.suggest?.(run), stuck: stuck && { ...stuck } }
}
