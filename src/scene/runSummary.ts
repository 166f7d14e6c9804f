import { isBroken, type Property } from '../engine/explore/property.ts'
import type { Recording } from '../engine/record/recording.ts'

const LIST = new Intl.ListFormat('en-US')

const formatCount = (count: number, noun: string) =>
  `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`

/**
 * The outcome of a complete run that has no written summary: its faults, its operations and its invariants.
 *
 * @param hidden names of the properties that do not apply to this run.
 */
export function summarizeRun(
  recording: Recording<unknown>,
  properties: readonly Property[],
  hidden: readonly string[] = [],
): string {
  return [
    formatFaults(recording),
    formatOperations(recording),
    formatInvariants(recording, properties, hidden),
  ]
    .filter((sentence) => sentence !== undefined)
    .join(' ')
}

function formatFaults({ steps, messages }: Recording<unknown>): string {
  const crashed = new Set(steps.filter(({ kind }) => kind === 'crash').map(({ node }) => node)).size
  const lost = messages.filter((message) => message.lost !== undefined).length
  const faults = [
    ...(crashed > 0 ? [`${formatCount(crashed, 'node')} crashed`] : []),
    ...(lost > 0 ? [`${formatCount(lost, 'message')} ${lost === 1 ? 'was' : 'were'} lost`] : []),
  ]
  return faults.length === 0
    ? 'No node crashed and no message was lost.'
    : `In this run, ${LIST.format(faults)}.`
}

function formatOperations({ operationRecords, length }: Recording<unknown>): string | undefined {
  const pending = operationRecords.filter(({ returnedStep }) => returnedStep > length).length
  return pending === 0 ? undefined : `${formatCount(pending, 'operation')} never finished.`
}

function formatInvariants(
  recording: Recording<unknown>,
  properties: readonly Property[],
  hidden: readonly string[],
): string {
  const { verdicts: final, config } = recording.frame(recording.length)
  const history = [final, ...recording.judged.map(({ verdicts }) => verdicts)]
  const labelsWhere = (test: (property: Property, index: number) => boolean) =>
    properties
      .filter((property, i) => !hidden.includes(property.name) && test(property, i))
      .map(({ label }) => label)
  const violated = labelsWhere((property, i) =>
    history.some((verdicts) => verdicts[i] !== undefined && isBroken(property, verdicts[i], config)),
  )
  if (violated.length > 0)
    return `${formatLabels(violated)} ${violated.length === 1 ? 'was' : 'were'} violated.`
  const unrestored = labelsWhere((_, i) => final[i]?.holds === false && final[i].outside === undefined)
  if (unrestored.length === 0) return 'No invariant was violated.'
  return `${formatLabels(unrestored)} ${unrestored.length === 1 ? 'is' : 'are'} still false at the end.`
}

function formatLabels([first, ...others]: readonly string[]): string {
  return `The invariant “${first}”${others.length > 0 ? ` and ${others.length} more` : ''}`
}
