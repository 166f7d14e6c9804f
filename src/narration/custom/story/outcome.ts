// The outcome of any protocol: its own result, its invariants, how the run ends, and the fields of its nodes.

import { sentenceToText } from '../../../engine/record/stepNote.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { formatProtocolValue } from '../../../protocols/custom/formatValue.ts'
import { shortenWithEllipsis } from '../../../protocols/custom/messages.ts'
import { customPropertySuite } from '../../../protocols/custom/properties.ts'
import { loadProtocolModule } from '../../../protocols/custom/runtime/protocolSandbox.ts'
import type { ProtocolJsonValue } from '../../../protocols/custom/runtime/types.ts'
import { viewCustomNode } from '../../../protocols/custom/view.ts'
import { listAffectedSteps } from '../../causes/experimentEvidence.ts'
import { formatInsteadOf } from '../../causes/findCauses.ts'
import { countWords } from '../../story/concludeRun.ts'
import { parseKeyStepHeadline } from '../../story/keyStepClaims.ts'
import type { ValueExplanation } from '../../story/labStory.ts'
import { formatOutcomeTime, formatReading, textReading, timeReading } from '../../story/outcome.ts'
import { eventAt } from '../../story/storyParts.ts'
import { explainWhichLimitEndedRun } from '../stoppedRun.ts'
import { measureOwnResult } from './ownConclusion.ts'
import {
  type CustomValue,
  type FinishedCustomRun,
  findFirstViolation,
  findUnmetEndCondition,
  readCustomRunHistory,
} from './runHistory.ts'
import {
  describeFieldChanges,
  describeValuesRead,
  listFieldChanges,
  MAX_FIELD_VALUE_CHARACTERS,
} from './stateClauses.ts'

/** Leaves space for the outcome and a short fault. */
const MAX_DETAIL_WORDS = 26

export function measureCustomOutcome(run: FinishedCustomRun): CustomValue[] {
  // A counterexample expects its property to be violated, and is about that one.
  const wanted = `invariant:${run.scenario.expect.find(({ outcome }) => outcome === 'violated')?.property}`
  const conditions = measureConditions(run)
  const failures = conditions
    .filter(({ isBad }) => isBad)
    .sort((a, b) => Number(b.id === wanted) - Number(a.id === wanted))
  const result = measureOwnResult(run, failures.length > 0)
  const others = [
    ...failures,
    measureEnding(run),
    ...conditions.filter(({ isBad }) => !isBad),
    ...measureFields(run),
    measureLastChange(run),
  ]
  if (result === undefined) return others
  // No other sentence may replace the protocol's own text.
  return [result, ...(result.explain ? others.map((value) => ({ ...value, explain: undefined })) : others)]
}

function explainWithMarkup(
  run: FinishedCustomRun,
  kind: string,
  outcome: string,
  clause = '',
  step?: number,
): ValueExplanation {
  const { nodes } = readCustomRunHistory(run)
  const detail = clause ? parseKeyStepHeadline(clause, nodes) : undefined
  return { kind, outcome, detail, mechanisms: eventAt(step, detail) }
}

function addValues(clause: string, values: string): string {
  const both = `${clause}, while ${values}`
  return clause && values && countWords([both]) <= MAX_DETAIL_WORDS ? both : clause
}

/** Returns the invariants in the order of their violations, and then the end conditions. */
function measureConditions(run: FinishedCustomRun): CustomValue[] {
  const { properties } = customPropertySuite(loadProtocolModule(run.scenario.config.source))
  const conditions = properties.map(({ name, isEndCondition }, index) => {
    const violation = findFirstViolation(run, name)
    const value = isEndCondition
      ? measureEndCondition(run, name, index, findUnmetEndCondition(run.recording, properties, name)?.index === index)
      : measureInvariant(run, name, violation)
    return { value, step: violation ? (violation.step?.index ?? 0) : run.recording.length + 1 }
  })
  return conditions.sort((a, b) => a.step - b.step).map(({ value }) => value)
}

function measureInvariant(
  run: FinishedCustomRun,
  name: string,
  violation: ReturnType<typeof findFirstViolation>,
): CustomValue {
  return {
    id: `invariant:${name}`,
    label: `Invariant ${name}`,
    reading: textReading(violation ? 'Violated' : 'Not violated'),
    isBad: violation !== undefined,
    isDetail: true,
    explain() {
      if (violation === undefined) return { kind: 'notViolated', outcome: `The invariant ${name} is not violated` }
      const { step, index } = violation
      const detail = step
        ? addValues(describeFieldChanges(run, step), describeValuesRead(run, index, step))
        : 'it is already false for the states from init'
      // Without the limit, the last step would seem to be the protocol's own end.
      const [limit] = explainWhichLimitEndedRun(run.end, run.scenario)
      const stop = detail && limit ? `. ${sentenceToText(limit.says).split(/, |\. /)[0]}` : ''
      return explainWithMarkup(run, 'violated', `The invariant ${name} is violated`, detail + stop, step?.index)
    },
  }
}

function measureEndCondition(run: FinishedCustomRun, name: string, index: number, isBad: boolean): CustomValue {
  const isReached = run.end.verdicts[index]?.holds
  return {
    id: `invariant:${name}`,
    label: `End condition ${name}`,
    reading: textReading(isReached ? 'Reached' : isBad ? 'Never reached' : 'Not yet reached'),
    isBad,
    isDetail: true,
    explain() {
      if (!isBad) return { kind: 'ended', outcome: `The protocol has ${isReached ? '' : 'not yet '}reached ${name}` }
      const { isIdle } = readCustomRunHistory(run)
      const reason = isIdle ? 'no message or timer is pending' : 'the remaining timers only set themselves again'
      const detail = addValues(reason, describeValuesRead(run, index))
      return explainWithMarkup(run, 'deadlock', `The protocol is stuck without reaching ${name}`, detail)
    },
  }
}

function measureEnding(run: FinishedCustomRun): CustomValue {
  const { isIdle } = readCustomRunHistory(run)
  return {
    id: 'ending',
    label: 'Pending messages or timers',
    reading: textReading(isIdle ? 'None' : 'Some'),
    explain() {
      const [limit] = explainWhichLimitEndedRun(run.end, run.scenario)
      if (limit) {
        const [outcome = '', reason] = sentenceToText(limit.says).split(/, because |\. /)
        return explainWithMarkup(run, 'stopped', outcome, reason?.replace(/^The/, 'the'))
      }
      return isIdle
        ? explainWithMarkup(run, 'ended', 'The protocol has nothing left to do', 'no message or timer is pending')
        : explainWithMarkup(run, 'ended', 'The protocol is still running at the time limit')
    },
  }
}

function measureLastChange(run: FinishedCustomRun): CustomValue {
  const last = run.recording.steps.findLast((step) => listFieldChanges(step).length > 0)
  const time_us = last?.time_us ?? 0
  return {
    id: 'time',
    label: 'Last state change',
    reading: timeReading(time_us),
    explain: (causes) => ({
      kind: 'differs',
      outcome: `The last state change happens after ${formatOutcomeTime(time_us)}${formatInsteadOf(causes)}`,
    }),
  }
}

/** Returns the fields that the protocol's view shows, or else the fields of the states. */
function measureFields(run: FinishedCustomRun): CustomValue[] {
  const module = loadProtocolModule(run.scenario.config.source)
  const stateFields = distinctItems(module.fieldOrders.flat())
  return module.nodes.flatMap((node) => {
    const state = run.end.state(node) ?? {}
    const { status, fields } = viewCustomNode(module, state, node).value ?? {}
    const isUp = run.end.status(node) !== 'crashed'
    const viewed = Object.entries({ ...(status && { Status: isUp ? status[0] : 'Down' }), ...fields })
    if (viewed.length > 0) return viewed.map(([field, text]) => toFieldValue(node, field, text))
    return stateFields
      .filter((field) => state[field] !== undefined)
      .map((field) => {
        const value = toFieldValue(node, field, formatProtocolValue(state[field] as ProtocolJsonValue))
        return withFieldExplanation(run, node, field, value)
      })
  })
}

const toFieldValue = (node: string, field: string, fullText: string): CustomValue => ({
  id: `field:${node}.${field}`,
  label: field === 'Status' ? `Status of ${node}` : `Field “${field}” of ${node}`,
  reading: textReading(shortenWithEllipsis(fullText, MAX_FIELD_VALUE_CHARACTERS) || 'Empty'),
  fullText,
  isDetail: true,
  evidence: [node],
})

const withFieldExplanation = (
  run: FinishedCustomRun,
  node: string,
  field: string,
  value: CustomValue,
): CustomValue => ({
  ...value,
  explain(causes) {
    const text = formatReading(value.reading)
    const [other, ...more] = distinctItems(causes.map(({ without }) => without && formatReading(without.reading)))
    const insteadOf = other && other !== text && more.length === 0 ? ` instead of ${other}` : ''
    const last = causes
      .flatMap((cause) => listAffectedSteps(run, cause))
      .findLast((step) => step.node === node && listFieldChanges(step).some((change) => change.field === field))
    const outcome = `${node} ends with ${field} = ${text}${insteadOf}`
    return explainWithMarkup(run, 'differs', outcome, last && describeFieldChanges(run, last), last?.index)
  },
})
