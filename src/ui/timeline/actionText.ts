import type { Recording } from '../../engine/record/recording.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { withoutItem } from '../../engine/text/collections.ts'
import { splitCamelCase } from '../../engine/text/plural.ts'
import type { NarratableProtocol } from '../../narration/stepSentence.ts'

/** Describes an action in the imperative: `drop notify(50)`, `crash 58`, `join 50 through 15`. */
export function describeUserAction(
  action: ScenarioAction,
  names: NarratableProtocol,
  recording: Recording | undefined,
): string {
  const { do: verb, message, ms } = action
  if (verb === 'steady') return 'stop random message loss'
  if (message !== undefined) {
    const record = recording?.message(Number(message))
    const label =
      record === undefined
        ? `message ${formatValue(message)}`
        : names.label(record.message, recording?.frame(record.sentStep))
    return ms === undefined ? `${verb} ${label}` : `${verb} ${label} by ${formatValue(ms)} ms`
  }
  return formatActionAsPhraseParts(action).join(' ')
}

/** Splits an action into the parts of a phrase: `join`, `50`, `through 15`. */
export function formatActionAsPhraseParts(action: ScenarioAction): readonly string[] {
  const part = (before: string, value: unknown, after = '') =>
    value == null || formatValue(value) === '' ? '' : `${before}${formatValue(value)}${after}`
  const parts = [
    splitCamelCase(action.do),
    part('', action.key),
    part('= ', action.value),
    part('', action.node),
    part('from ', action.from),
    part('to ', action.to ?? action.members),
    part('through ', action.via),
    part('', action.seconds, ' s'),
  ]
  return withoutItem(parts, '')
}

/** Formats an argument as the user would type it. */
function formatValue(value: unknown): string {
  if (Array.isArray(value)) return value.map(formatValue).join(', ')
  return typeof value === 'string' ? value : JSON.stringify(value)
}
