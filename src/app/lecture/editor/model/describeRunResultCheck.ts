import type { RunResultCheck } from '../../../../engine/scenario/scenario.ts'
import { capitalize, formatOrdinal } from '../../../../engine/text/plural.ts'
import { CHECK_SENTENCES } from './checkSentences.ts'

/** Turns a field name such as `commitIndex` or `mem_gb` into words. A name such as `S1` stays as it is. */
function toWords(name: string): string {
  if (/\d|^[A-Z][a-z]*$/.test(name)) return name
  return name
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .replace(/_(mb|gb|ms|percent)$/, ' in $1')
    .replaceAll('_', ' ')
    .toLowerCase()
    .replace(/\b[mg]b$/, (unit) => unit.toUpperCase())
    .replace('cpus', 'CPUs')
}

export function formatValueOfKeyStepCheck(value: unknown): string {
  if (value === null) return 'none'
  if (Array.isArray(value)) return value.length === 0 ? 'none' : value.map(formatValueOfKeyStepCheck).join(', ')
  return typeof value === 'object' ? 'a group of values' : String(value as string | number | boolean)
}

/** Reads a value that the user has typed. `sample` is a value of the same field, and tells which type is meant. */
export function parseValueOfKeyStepCheck(typed: string, sample: unknown): unknown {
  const text = typed.trim()
  if (Array.isArray(sample)) {
    const items = text === 'none' ? [] : text.split(',').filter((item) => item.trim() !== '')
    return items.map((item) => parseValueOfKeyStepCheck(item, sample[0]))
  }
  if (text === 'none') return null
  if (typeof sample === 'string') return text
  if (text === 'true' || text === 'false') return text === 'true'
  return text !== '' && Number.isFinite(Number(text)) ? Number(text) : text
}

function findWrittenSentence(path: string, value: string): string | undefined {
  for (const [pattern, sentence] of Object.entries(CHECK_SENTENCES)) {
    const source = pattern.replaceAll('.', '\\.').replaceAll('*', '([^.]+)').replaceAll('#', '(\\d+)')
    const match = new RegExp(`^${source}$`).exec(pattern.includes('=') ? `${path}=${value}` : path)
    if (match === null) continue
    return sentence
      .replace(/\{(\w+)\}(s?)/g, (_, noun, plural) => `{} ${noun}${value === '1' ? '' : plural}`)
      .replace(/([$#])(\d)|\{\}/g, (_, sign, group) => {
        const part = match[group] ?? value
        return sign === '#' ? formatOrdinal(Number(part) + 1) : part
      })
  }
  return undefined
}

/**
 * Describes a check in a sentence: `nodes.50.successor` equals 58 becomes "The successor of node 50 is 58".
 *
 * @param invariantLabels the label of each invariant, by name.
 */
export function describeRunResultCheck(
  { path, equals }: RunResultCheck,
  invariantLabels: ReadonlyMap<string, string> = new Map(),
): string {
  const value = formatValueOfKeyStepCheck(equals)
  const written = findWrittenSentence(path, value)
  if (written !== undefined) return written
  const [first = '', second = '', ...rest] = path.split('.')
  if (first === 'properties') {
    return `The invariant “${invariantLabels.get(second) ?? second}” ${value === 'holds' ? value : `is ${value}`}`
  }
  // In `nodes.50.successor`, the first two parts name one item of a list.
  const isItem = first.endsWith('s') && second !== 'length' && (rest.length > 0 || /\d/.test(second))
  const item = isItem ? `${toWords(first).slice(0, -1)} ${second}` : ''
  const fields = (isItem ? rest : path.split('.')).map(toWords)
  const field = fields.at(-1) === 'length' ? `number of ${fields.slice(0, -1).join(' ')}` : fields.join(' ')
  if (field === '') return `${capitalize(item)} ${equals === null ? 'does not exist' : `is ${value}`}`
  const owner = item && ` of ${item}`
  if (typeof equals === 'boolean') return `“${capitalize(field)}”${owner} is ${value}`
  return `The ${field}${owner} ${Array.isArray(equals) ? 'are' : 'is'} ${value}`
}
