// Describes the states of an unknown protocol, without interpreting them.
import { areEqualAsJson } from '../../../engine/record/difference.ts'
import { type Step, stateChangesOf } from '../../../engine/record/step.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { LIST_WITHOUT_SERIAL_COMMA as LIST } from '../../../engine/text/plural.ts'
import { formatProtocolValue } from '../../../protocols/custom/formatValue.ts'
import { shortenWithEllipsis } from '../../../protocols/custom/messages.ts'
import { findValuesReadByInvariants, loadProtocolModule } from '../../../protocols/custom/runtime/protocolSandbox.ts'
import type { ProtocolJsonValue } from '../../../protocols/custom/runtime/types.ts'
import { type FinishedCustomRun, readCustomRunHistory } from './runHistory.ts'

export const MAX_FIELD_VALUE_CHARACTERS = 24
const MAX_NAMED_VALUES = 3

const formatValue = (value: unknown): string =>
  shortenWithEllipsis(formatProtocolValue(value as ProtocolJsonValue), MAX_FIELD_VALUE_CHARACTERS)

/** A crash also resets fields, but no handler does that. */
export const listFieldChanges = (step: Step) =>
  step.kind === 'crash' ? [] : stateChangesOf({ ...step, statusAfter: step.statusBefore })

/** Returns a clause with markup, such as "[B] set log to [1] when [B] started". Returns '' if no field changes. */
export function describeFieldChanges(run: FinishedCustomRun, step: Step): string {
  const values = listFieldChanges(step).map(({ field, after }) => `${field} to ${formatValue(after)}`)
  const event = readCustomRunHistory(run).events.find((one) => one.step === step.index && one.kind !== 'lost')
  if (values.length === 0 || event === undefined) return ''
  const trigger =
    event.kind === 'recover'
      ? 'in onRecover'
      : `when ${event.text.replace(` to [${step.node}] arrived`, ' arrived').replace(` at [${step.node}]`, '')}`
  return `[${step.node}] set ${LIST.format(values.slice(0, MAX_NAMED_VALUES))} ${trigger}`
}

/**
 * Lists the values of the fields that an invariant reads, as in "[P1] has decided = 'x'". Returns '' for too many.
 *
 * @param step the step that violates the invariant, whose node is left out. The default is the end of the run.
 */
export function describeValuesRead(run: FinishedCustomRun, invariantIndex: number, step?: Step): string {
  const module = loadProtocolModule(run.scenario.config.source)
  const frame = step ? run.recording.frame(step.index) : run.end
  const states = module.nodes.map((node) => frame.state(node) ?? {})
  const reads = findValuesReadByInvariants(module, states)?.[invariantIndex] ?? []
  const values = distinctItems(reads.flatMap(({ path }) => path[1] ?? [])).flatMap((field) =>
    module.nodes.flatMap((node, i) => {
      const value = states[i]?.[field]
      // A violation is about the values that have changed, and a deadlock also about those that have not.
      const isOmitted = step && (node === step.node || areEqualAsJson(value, module.initialStates[i]?.[field]))
      return value === undefined || isOmitted ? [] : { node, text: `${field} = ${formatValue(value)}` }
    }),
  )
  const clauses = Array.from(
    Map.groupBy(values, ({ text }) => text),
    ([text, owners]) => {
      const names =
        owners.length > MAX_NAMED_VALUES ? `${owners.length} nodes` : LIST.format(owners.map(({ node }) => `[${node}]`))
      return `${names} ${owners.length > 1 ? 'have' : 'has'} ${text}`
    },
  )
  return clauses.length > MAX_NAMED_VALUES ? '' : LIST.format(clauses)
}
