import { type Step, stateChangesOf } from '../../../engine/record/step.ts'
import { catchUserCodeError, type UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { cacheByIdentity } from '../../../protocols/collections.ts'
import { formatProtocolValue } from '../../../protocols/custom/formatValue.ts'
import { shortenWithEllipsis } from '../../../protocols/custom/messages.ts'
import { loadProtocolModule, runProtocolConclusion } from '../../../protocols/custom/runtime/protocolSandbox.ts'
import type { ProtocolJsonValue } from '../../../protocols/custom/runtime/types.ts'
import type { OutcomePart } from '../../story/labStory.ts'
import { type FinishedCustomRun, readCustomRunHistory } from './runHistory.ts'

export interface NodeField {
  readonly node: string
  readonly label: string
  readonly value: string
}

export const formatShortProtocolValue = (value: unknown): string =>
  shortenWithEllipsis(formatProtocolValue(value as ProtocolJsonValue), 24)

export const listFieldChanges = (step: Step) => stateChangesOf({ ...step, statusAfter: step.statusBefore })

export const runOwnConclusion = cacheByIdentity((run: FinishedCustomRun): string | UserCodeError => {
  const history = readCustomRunHistory(run)
  const states = history.nodes.map((node) => run.end.state(node))
  return catchUserCodeError(() =>
    runProtocolConclusion(loadProtocolModule(run.scenario.config.source), states, history),
  )
})

/**
 * Needs no help from the protocol: every field of every node counts as a result. If the protocol's own conclusion
 * highlights a result, that result replaces the fields that no invariant mentions.
 */
export function describeCustomOutcome(run: FinishedCustomRun): OutcomePart[] {
  const { nodes, isIdle } = readCustomRunHistory(run)
  const { invariants, fieldOrders } = loadProtocolModule(run.scenario.config.source)
  const own = runOwnConclusion(run)
  // A shorter highlight is not a clause.
  const highlight = typeof own === 'string' ? own.split('*')[1]?.match(/^\S+ \S+ .+/)?.[0] : undefined
  const result = highlight?.replace(/^[A-Z][a-z]* /, (word) =>
    nodes.includes(word.trim()) ? word : word.toLowerCase(),
  )
  const unmet = invariants.filter(({ isEndCondition }, i) => isEndCondition && !run.end.verdicts[i]?.holds)
  const describeFields = (labels: readonly string[]) =>
    listFields(run, labels, (value) => formatProtocolValue(value as ProtocolJsonValue)).map(
      ({ node, label, value }) => ({
        id: `${node}.${label}`,
        says: `${node} ends with ${label} = ${value}`,
        value,
      }),
    )
  const named = listResultLabels(run)
  const fields = describeFields([...new Set([...named, ...(result ? [] : fieldOrders.flat())])])
  const last = run.recording.steps.findLast((step) => step.kind !== 'crash' && listFieldChanges(step).length > 0)
  const ms = Number(((last?.time_us ?? 0) / 1000).toPrecision(2))
  const value = ms < 1000 ? `${ms} ms` : `${ms / 1000} s`
  const time = isIdle
    ? { id: 'time', says: `the nodes reach their final state after ${value}`, value }
    : { id: 'time', says: 'the protocol is still running at the end' }
  return [
    ...(result ? [{ id: 'result', says: result.replace(/\[(\w+)\]/g, '$1') }] : []),
    ...unmet.map(({ name }) => ({ id: name, says: `${name} is not reached`, otherwise: `${name} is reached` })),
    ...(result ? [time, ...fields] : [...fields, time]),
  ]
}

/** The fields that the invariants mention are the best guess at the result of an unknown protocol. */
function listResultLabels({ scenario: { config } }: FinishedCustomRun): string[] {
  const { invariants, fieldOrders } = loadProtocolModule(config.source)
  const code = invariants.flatMap(({ lines }) => config.source.split('\n').slice(lines.from - 1, lines.to))
  const words = code.join(' ').split(/\W+/)
  return [...new Set(fieldOrders.flat())].filter((field) => words.includes(field) || invariants.length === 0)
}

const listFields = (run: FinishedCustomRun, labels: readonly string[], format: (value: unknown) => string) =>
  labels.flatMap((label) =>
    readCustomRunHistory(run).nodes.flatMap((node) => {
      const value = run.end.state(node)?.[label]
      return value === undefined ? [] : { node, label, value: format(value) }
    }),
  )

export const listResultFields = (run: FinishedCustomRun): NodeField[] =>
  listFields(run, listResultLabels(run), formatShortProtocolValue)
