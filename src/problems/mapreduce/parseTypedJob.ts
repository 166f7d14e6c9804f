import { encodeUtf8 } from '../../engine/input/utf8.ts'
import { withoutItem } from '../../engine/text/collections.ts'
import { invalidInputResult, type ParsedInput, quoteUserInput } from '../../engine/text/parsedInput.ts'
import { expandPastedRepeats, isTitleRow, splitPastedList } from '../../engine/text/pastedList.ts'
import { normalizePastedText } from '../../engine/text/pastedNumber.ts'
import { splitLinesIntoCells, splitPastedLines } from '../../engine/text/pastedTable.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { getOrCompute } from '../../protocols/collections.ts'
import { wordCountMap } from '../../protocols/mapreduce/data/taskExecution.ts'
import { TYPED_JOB_LIMITS } from './jobFields.ts'
import type { ShufflePair } from './observedReducers.ts'

const TASK_NAME = /^(?:m|map|mapper|map task|task|split|line) ?\d+:?$/i

/**
 * Returns the text of each map task in a table from a spreadsheet or from Markdown. If the first column names the
 * tasks, the rows of one task are joined. Returns undefined for plain text.
 */
function splitTableIntoTasks(text: string): string[] | undefined {
  const lines = splitPastedLines(text)
  if (lines.length === 0 || !lines.every((line) => /\t|^\s*\|/.test(line))) return undefined
  const rows = splitLinesIntoCells(lines)
  const titles = rows.length > 1 && isTitleRow(lines[0] as string) ? rows.shift()?.cells : undefined
  const hasNames =
    /map|task|split|line|#/i.test(titles?.[0] ?? '') || rows.every(({ cells }) => TASK_NAME.test(cells[0] ?? ''))
  const tasks = new Map<string | number, string[]>()
  let name: string | number = ''
  for (const [i, { cells }] of rows.entries()) {
    // A spreadsheet with merged cells names a task only in its first row.
    name = hasNames && cells.length > 1 ? cells[0] || name : i
    getOrCompute(tasks, name, (): string[] => []).push(...cells.slice(name === i ? 0 : 1))
  }
  return Array.from(tasks.values(), (cells) => withoutItem(cells, '').join('\t'))
}

/** Each line that is not blank is one split. */
export function parseTypedSplits(text: string): ParsedInput<string[]> {
  const { splits: maxSplits, charactersPerSplit } = TYPED_JOB_LIMITS
  const splits = withoutItem(splitTableIntoTasks(text) ?? text.split(/[\r\n]+/).map((line) => line.trim()), '')
  if (splits.length === 0) return invalidInputResult('Enter at least one line of text.')
  if (splits.length > maxSplits) return invalidInputResult(`Enter at most ${maxSplits} lines.`)
  const tooLong = splits.findIndex(({ length }) => length > charactersPerSplit)
  if (tooLong >= 0) return invalidInputResult(`Line ${tooLong + 1} has more than ${charactersPerSplit} characters.`)
  return { ok: true, value: splits }
}

const PAIR = /([^\s,;:()<>⟨⟩[\]]+)\s*[,:\t]\s*(\d+)(?![\w.])/g
const STARTS_WITH_PAIR = /^(?:\d+ ?[x×*] ?)?[(<⟨[]|^\S+(?::\s*|\t)-?\d/
/** Matches the name in "Map 1: (a, 1)". */
const TASK_NAME_BEFORE_PAIRS = /^(?:m|map|mapper|map task|task) ?\d+(?: ?:)? *(?=(?: \d+ ?[x×*] ?)?[(<⟨[])/i
const MAX_REPEATS = 50

const removeTaskName = (split: string) => normalizePastedText(split).replace(TASK_NAME_BEFORE_PAIRS, '').trim()

export const startsWithPair = (split: string): boolean => STARTS_WITH_PAIR.test(removeTaskName(split))

/** Parses one map task from each split: pairs such as "(a, 1), (b, 2)", or a text whose words each have the value 1. */
export function parseMapTaskOutputs(splits: readonly string[]): ParsedInput<ShufflePair[][]> {
  const outputs: ShufflePair[][] = []
  for (const typed of splits) {
    const plain = removeTaskName(typed)
    const hasPairs = STARTS_WITH_PAIR.test(plain)
    const expanded = hasPairs ? expandPastedRepeats(plain, MAX_REPEATS) : { ok: true as const, value: plain }
    if (!expanded.ok) return expanded
    const line = expanded.value
    const pairs = hasPairs
      ? Array.from(
          line.matchAll(PAIR),
          ([, key = '', value]): ShufflePair => [key.replace(/["'“”]/g, ''), Number(value)],
        )
      : wordCountMap(encodeUtf8(line), 'plainWords').map(([word]): ShufflePair => [word, 1])
    const isPartlyRead = hasPairs && /[\p{L}\d]/u.test(line.replace(PAIR, '').replace(/\band\b/g, ''))
    if (pairs.length === 0 || isPartlyRead || pairs.some(([key, value]) => !/^[!-~]{1,16}$/.test(key) || value > 1e6))
      return invalidInputResult(
        `Line ${outputs.length + 1}: write words, or pairs such as (a, 1). A key has up to 16 ASCII characters, and a value is a whole number from 0 to 1,000,000.`,
      )
    outputs.push(pairs)
  }
  return { ok: true, value: outputs }
}

/** Parses the keys at which a new range starts, such as "h, p", or whole ranges, such as "a-g, h-o, p-z". */
export function parseRangeBoundaries(text: string, reducers: number): ParsedInput<string[]> {
  const entries = splitPastedList(text.toLowerCase().replace(/\s*(?:[-–]|\bto\b)\s*/g, '-'))
  const isRangeList =
    entries.length > 0 && entries.every((entry) => /^[a-z](?:-[a-z])?$/.test(entry)) && entries.join().includes('-')
  const hasGap = (range: string, i: number) =>
    i > 0 && range.charCodeAt(0) !== (entries[i - 1]?.at(-1) ?? '').charCodeAt(0) + 1
  if (isRangeList && entries.some(hasGap))
    return invalidInputResult('Each range must start at the letter after the range before it.')
  const boundaries = isRangeList ? entries.slice(1).map((range) => range.charAt(0)) : entries
  const invalid = boundaries.find((boundary) => !/^[a-z\d]{1,16}$/.test(boundary))
  if (invalid !== undefined) return invalidInputResult(`${quoteUserInput(invalid)} is not a boundary, such as k.`)
  if (entries.length > 0 && boundaries.length !== reducers - 1)
    return invalidInputResult(
      `This gives ${formatCount(boundaries.length + 1, 'range')} for ${formatCount(reducers, 'reducer')}. Enter one boundary fewer than there are reducers. For example, “h, p” gives 3 ranges.`,
    )
  return boundaries.every((boundary, i) => boundary > (boundaries[i - 1] ?? ''))
    ? { ok: true, value: boundaries }
    : invalidInputResult('Enter different boundaries in alphabetical order.')
}
