import type { JobProcessingOptions } from '../../../protocols/mapreduce/data/taskExecution.ts'
import { formatKeyValuePair } from '../../../protocols/mapreduce/text/phrases.ts'
import type { FollowedWordEvent, FollowedWordEventKind } from './wordEvents.ts'

/** A summary of the followed word in one phase of the job. */
export interface WordSummaryForPhase {
  readonly kind: FollowedWordEventKind | 'text'
  /** The number of occurrences, pairs or lines. Undefined while there are none. */
  readonly count: number | undefined
  /** The noun for the count, such as "pairs emitted". */
  readonly label: string
  /** Where the counted items are, or how many came from each task. */
  readonly detail: string
}

/** Returns the counts for a word in each phase, from its occurrences in the text to its line in the output. */
export function summarizeWordByPhase(
  word: string,
  events: readonly FollowedWordEvent[],
  { own, recorded, map, combiner }: JobProcessingOptions,
): readonly WordSummaryForPhase[] {
  const emitted = latestPerMapTask(events, 'map')
  const left = latestPerMapTask(events, 'combine')
  const shuffled = latestPerMapTask(events, 'shuffle')
  const files = [
    ...new Map(events.filter(({ kind }) => kind === 'output').map((event) => [event.reducer, event])).values(),
  ]
  const lines = files.flatMap(({ reduced, values }) => reduced?.output ?? values.map((value) => [word, value] as const))
  const fileNames = `file${files.length === 1 ? '' : 's'} ${formatShortList(files.map(({ reducer }) => String(reducer)))}`
  const onlyLine = lines.length === 1 ? lines[0] : undefined
  const lastReduce = events.findLast(({ kind }) => kind === 'reduce')
  // Once reduce has run, an empty phase stays empty, unless the output has not been written yet.
  const isFinal = (kind: WordSummaryForPhase['kind']) =>
    kind === 'output' ? lastReduce?.values.length === 0 : lastReduce !== undefined
  const stage = (
    kind: WordSummaryForPhase['kind'],
    count: number,
    one: string,
    detail: string,
    many = `${one}s`,
  ): WordSummaryForPhase => ({
    kind,
    count: count === 0 ? undefined : count,
    label: count === 1 ? one : many,
    detail: count > 0 ? detail : isFinal(kind) ? 'none' : 'not yet',
  })
  const pairs = (found: readonly FollowedWordEvent[]) => found.reduce((sum, { values }) => sum + values.length, 0)
  const times = pairs(emitted)
  const bytes = shuffled.reduce((sum, event) => sum + event.bytes, 0)
  const perMap = formatShortList(
    emitted.map((event) => `${spellOutCount(event.values.length)} in task ${event.map}`),
    ', ',
  )
  const inSplits = emitted.map((event) => String(event.map))
  const text =
    map === 'pairs'
      ? stage('text', times, 'pair in the input', splits(inSplits), 'pairs in the input')
      : stage('text', times, 'time in the text', splits(inSplits), 'times in the text')
  // A custom map function can emit keys that do not occur in the text, so the text phase is left out.
  const isBuiltIn = own === undefined && recorded === undefined
  const first = isBuiltIn ? [text] : []
  const uncombined = shuffled.length > 0 && shuffled.length === left.length ? uncombinedBytes(shuffled, times) : bytes
  const saving = uncombined > bytes && isBuiltIn && map !== 'pairs' ? `, down from ${uncombined} B` : ''
  const mapped = stage('map', times, 'pair emitted', perMap, 'pairs emitted')
  if (recorded?.reduces.length === 0) return [mapped]
  return [
    ...first,
    mapped,
    combiner
      ? stage('combine', pairs(left), 'combined pair', formatShortList(left.map(valuesText)), 'combined pairs')
      : stage('combine', pairs(left), 'pair on local disk', perMap, 'pairs on local disks'),
    stage('shuffle', pairs(shuffled), 'pair shuffled', `${bytes} B${saving}`, 'pairs shuffled'),
    stage(
      'output',
      lines.length,
      'line in the output',
      onlyLine === undefined ? fileNames : `${fileNames}: ${formatKeyValuePair(onlyLine[0], onlyLine[1])}`,
      'lines in the output',
    ),
  ]
}

/** Estimates the bytes that the shuffle would send for this word without a combiner. */
function uncombinedBytes(shuffled: readonly FollowedWordEvent[], times: number): number {
  const [first] = shuffled
  return first === undefined ? 0 : (first.bytes / first.values.length) * times
}

/** Returns the last event of a kind for each map task, so that a re-executed task counts only once. */
function latestPerMapTask(events: readonly FollowedWordEvent[], kind: FollowedWordEventKind) {
  const found = new Map(events.filter((event) => event.kind === kind).map((event) => [event.map, event]))
  return [...found.values()].sort((a, b) => (a.map ?? 0) - (b.map ?? 0))
}

const valuesText = ({ values }: FollowedWordEvent) => values.join(' and ')

const splits = (indexes: readonly string[]) => `split${indexes.length === 1 ? '' : 's'} ${formatShortList(indexes)}`

/** Formats a list such as "3 and 1" or "1, 2 and 4 more". */
function formatShortList(names: readonly string[], and = ' and '): string {
  if (names.length > 3) return `${names.slice(0, 2).join(', ')} and ${names.length - 2} more`
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')}${and}${names.at(-1)}`
}

const NUMBERS = ['none', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten']

export const spellOutCount = (count: number) => NUMBERS[count] ?? count.toLocaleString('en')
