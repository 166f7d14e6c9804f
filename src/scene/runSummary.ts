import { isPropertyViolated, type Property } from '../engine/checker/property.ts'
import type { Recording } from '../engine/record/recording.ts'
import { sentenceToText } from '../engine/record/stepNote.ts'
import { type PseudocodeProcedure, propertySuiteOf } from '../engine/run/protocol.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { formatCountWithSeparators } from '../engine/text/plural.ts'
import type { AnyProtocol } from '../narration/registry.ts'
import { findPseudocodeLine } from '../narration/stepSentence.ts'

const LIST = new Intl.ListFormat('en-US')

/** Lab-specific options for the summary. */
interface SummaryOptions {
  /** The names of the properties that do not apply to a configuration. */
  hiddenProperties?(config: unknown): readonly string[]
  readonly hasOpenEndedOperations?: true
}

/**
 * Generates a summary for a finished run whose scenario has none. It lists an error in a user's function, changed lines
 * of code, crashes, lost messages, unfinished operations and violated invariants.
 */
export function summarizeRun(
  recording: Recording,
  protocol: AnyProtocol,
  scenario: Scenario,
  options: SummaryOptions = {},
): string {
  const { without = [], instead = {}, ...original } = scenario
  const listing = protocol.listing(original)
  const causes = joinSentences(
    formatChangedLines(listing, without, 'disabled'),
    formatChangedLines(listing, Object.keys(instead), 'changed'),
    formatFaults(recording),
  )
  const pending = recording.operationRecords.filter(({ returnedStep }) => returnedStep > recording.length).length
  return joinSentences(
    describeUserCodeFailure(protocol, recording),
    causes || 'No node crashed and no message was lost.',
    pending > 0 &&
      !options.hasOpenEndedOperations &&
      `${formatCountWithSeparators(pending, 'operation')} had not finished when the run ended.`,
    formatInvariants(
      recording,
      propertySuiteOf(protocol, scenario).properties,
      options.hiddenProperties?.(scenario.config) ?? [],
    ),
  )
}

const joinSentences = (...sentences: (string | false | undefined)[]): string => sentences.filter(Boolean).join(' ')

function formatChangedLines(
  listing: readonly PseudocodeProcedure[],
  [first, ...others]: readonly string[],
  change: string,
): string {
  if (first === undefined) return ''
  if (others.length > 0) return `${others.length + 1} lines of code were ${change}.`
  return `The line “${findPseudocodeLine(listing, first)?.line.text ?? first}” was ${change}.`
}

function formatFaults({ steps, messages }: Recording): string {
  const crashed = new Set(steps.filter(({ kind }) => kind === 'crash').map(({ node }) => node)).size
  const lost = messages.filter((message) => message.lost !== undefined).length
  const faults: string[] = []
  if (crashed > 0) faults.push(`${formatCountWithSeparators(crashed, 'node')} crashed`)
  if (lost > 0) faults.push(`${formatCountWithSeparators(lost, 'message')} ${lost === 1 ? 'was' : 'were'} lost`)
  return faults.length === 0 ? '' : `In this run, ${LIST.format(faults)}.`
}

function formatInvariants(recording: Recording, properties: readonly Property[], hidden: readonly string[]): string {
  const { verdicts: final, config } = recording.frame(recording.length)
  const history = [final, ...recording.verdictChanges.map(({ verdicts }) => verdicts)]
  const labelsWhere = (test: (property: Property, index: number) => boolean) =>
    properties.filter((property, i) => !hidden.includes(property.name) && test(property, i)).map(({ label }) => label)
  const violated = labelsWhere((property, i) =>
    history.some((verdicts) => verdicts[i] !== undefined && isPropertyViolated(property, verdicts[i], config)),
  )
  if (violated.length > 0) return `${formatLabels(violated)} ${violated.length === 1 ? 'was' : 'were'} violated.`
  const unrestored = labelsWhere((_, i) => final[i]?.holds === false && final[i].outside === undefined)
  if (unrestored.length === 0) return 'No invariant was violated.'
  return `${formatLabels(unrestored)} ${unrestored.length === 1 ? 'is' : 'are'} still false at the end.`
}

function formatLabels([first, ...others]: readonly string[]): string {
  return `The invariant “${first}”${others.length > 0 ? ` and ${others.length} more` : ''}`
}

/** If a function that the user wrote, such as a map function, has failed by the end of the run, returns the error. */
export function describeUserCodeFailure(protocol: AnyProtocol, recording: Recording): string | undefined {
  const failure = protocol.progress?.userCodeFailure?.(recording.frame(recording.length))
  return failure && sentenceToText(failure.says).replace(/[.]?$/, '.')
}
