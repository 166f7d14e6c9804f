import type { RunResultCheck } from '../../../../engine/scenario/scenario.ts'
import type { PhraseTable } from '../../../../engine/text/phraseTable.ts'

const EVENT_SUBJECTS: PhraseTable = {
  'event.node': 'The active node',
  'event.from': 'The sender of the message',
  'event.kind': 'The kind of event',
}

/** Turns a field name such as `commitIndex` or `mem_gb` into words. A name such as `S1` stays as it is. */
function toWords(name: string): string {
  if (/\d/.test(name)) return name
  return name
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .replaceAll('_', ' ')
    .toLowerCase()
}

export function formatValueOfKeyStepCheck(value: unknown): string {
  if (value === null) return 'not set'
  if (Array.isArray(value)) return value.length === 0 ? 'empty' : value.map(formatValueOfKeyStepCheck).join(', ')
  return typeof value === 'object' ? 'a group of values' : typeof value === 'string' ? value : JSON.stringify(value)
}

/**
 * Describes a check in words: `nodes.50.successor` equals 58 becomes "Node 50: successor is 58".
 *
 * @param invariantLabels the label of each invariant, by name.
 */
export function describeRunResultCheck(
  { path, equals }: RunResultCheck,
  invariantLabels: ReadonlyMap<string, string> = new Map(),
): string {
  const value = formatValueOfKeyStepCheck(equals)
  const [first = '', second = '', ...rest] = path.split('.')
  if (Object.hasOwn(EVENT_SUBJECTS, path)) return `${EVENT_SUBJECTS[path]} is ${value}`
  if (first === 'properties') {
    return `The invariant “${invariantLabels.get(second) ?? second}” ${value === 'holds' ? value : `is ${value}`}`
  }
  // In `nodes.50.successor`, the first two parts name one item of a list.
  const isItem = first.endsWith('s') && second !== 'length' && (rest.length > 0 || /\d/.test(second))
  const item = isItem ? `${toWords(first).slice(0, -1)} ${second}` : ''
  const fields = (isItem ? rest : path.split('.')).map(toWords)
  const field = fields.at(-1) === 'length' ? `number of ${fields.slice(0, -1).join(' ')}` : fields.join(' ')
  const subject = [item, field].filter(Boolean).join(': ')
  return `${subject.charAt(0).toUpperCase()}${subject.slice(1)} is ${value}`
}
