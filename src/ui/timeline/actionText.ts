import type { Recording } from '../../engine/record/recording.ts'
import { isMessageAction } from '../../engine/run/commonActions.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { withoutItem } from '../../engine/text/collections.ts'
import { fieldsOf } from '../../engine/text/fields.ts'
import { splitCamelCase } from '../../engine/text/plural.ts'
import { notationOf } from '../../narration/notationOf.ts'
import type { NarratableProtocol } from '../../narration/stepSentence.ts'

/** Describes an action in the imperative: `drop notify(50)`, `crash 58`, `join 50 through 15`. */
export function describeUserAction(
  action: ScenarioAction,
  names: NarratableProtocol,
  recording: Recording | undefined,
): string {
  if (action.do === 'steady') return 'stop random message loss'
  if (!isMessageAction(action))
    return notationOf(names, recording ?? {}).write(formatActionAsPhraseParts(action).join(' '))
  const phrase = `${action.do} ${labelOfMessage(action.message, names, recording)}`
  return action.do === 'delay' ? `${phrase} by ${action.ms} ms` : phrase
}

export function labelOfMessage(id: number, names: NarratableProtocol, recording: Recording | undefined): string {
  const record = recording?.message(id)
  if (recording === undefined || record === undefined) return `message ${id}`
  return notationOf(names, recording).write(names.label(record.message, recording.frame(record.sentStep)))
}

/** Splits an action into the parts of a phrase: `join`, `50`, `through 15`. */
export function formatActionAsPhraseParts(action: ScenarioAction): readonly string[] {
  const part = (before: string, value: unknown, after = '') =>
    value == null || formatValue(value) === '' ? '' : `${before}${formatValue(value)}${after}`
  const { key, value, from, to, members, via, seconds } = fieldsOf(action)
  const parts = [
    splitCamelCase(action.do),
    part('', key),
    part('= ', value),
    part('', action.node),
    part('from ', from),
    part('to ', to ?? members),
    part('through ', via),
    part('', seconds, ' s'),
  ]
  return withoutItem(parts, '')
}

/** Formats an argument as the user would type it. */
function formatValue(value: unknown): string {
  if (Array.isArray(value)) return value.map(formatValue).join(', ')
  return typeof value === 'string' ? value : JSON.stringify(value)
}
