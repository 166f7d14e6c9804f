import { groups } from 'd3-array'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { changedValueInSentence, nodeInSentence, say } from '../../../narration/sentence.ts'
import type { ValueOfPair } from '../../../protocols/mapreduce/state.ts'
import { formatKeyValuePair, formatQuotedKey, formatTruncatedList } from '../../../protocols/mapreduce/text/phrases.ts'
import { spellOutCount } from './phaseSummaries.ts'
import type { FollowedWordEvent, ReduceCallsForFollowedWord } from './wordEvents.ts'

/**
 * Returns the narration for a step that affects the followed word, such as "Map task 0 on worker w1 emits ("rose", 1)
 * twice."
 */
export function describeFollowedWordEvent(
  event: FollowedWordEvent,
  word: string,
  events: readonly FollowedWordEvent[],
  combiner: boolean,
): Sentence {
  const { address, kind, map, reducer, values } = event
  if (event.reduced !== undefined) return describeReducedWord(event, event.reduced)
  const pairs = changedValueInSentence(formatPairCounts(word, values))
  const mapper = say`Map task ${map ?? ''} on worker ${nodeInSentence(address)}`
  const subject = say`Reducer ${reducer ?? ''} on worker ${nodeInSentence(address)}`
  if (event.isRecorded) {
    if (kind === 'output') return say`${subject} writes ${pairs} to its output file.`
    return values.length > 0
      ? say`${subject} reads its sorted pairs. Its output includes ${pairs}.`
      : say`${subject} reads the pairs of this key, and ${changedValueInSentence('outputs no line with the same key')}.`
  }
  const before = events.filter(({ step }) => step <= event.step)
  const parts = new Map(
    before.flatMap((item) =>
      item.kind === 'shuffle' ? [[item.map, `${formatFirstValues(item.values)} from map task ${item.map}`]] : [],
    ),
  )
  const input = formatTruncatedList([...parts.values()], 4)
  switch (kind) {
    case 'map':
      return say`${mapper} emits ${pairs}.`
    case 'combine':
      return combiner
        ? say`${mapper} combines its pairs for this key into ${pairs}, for reducer ${reducer ?? ''}.`
        : say`${mapper} writes ${pairs} to its local disk, for reducer ${reducer ?? ''}.`
    case 'shuffle': {
      const source = before.findLast((item) => item.kind === 'combine' && item.map === map)?.address
      const from =
        source === undefined || source === address ? say`the same worker` : say`worker ${nodeInSentence(source)}`
      return say`${subject} fetches ${pairs} from map task ${map ?? ''} on ${from}.`
    }
    case 'reduce':
      return say`${subject} computes ${pairs} from its input: ${input}.`
    case 'output':
      return say`${subject} writes ${pairs} to its output file. The input was ${input}.`
  }
}

function describeReducedWord(
  { address, kind, reducer = 0 }: FollowedWordEvent,
  { inputKeys, output }: ReduceCallsForFollowedWord,
): Sentence {
  const pairs = changedValueInSentence(
    formatTruncatedList(output.map((pair) => formatKeyValuePair(...pair))) || 'no pairs',
  )
  const keys = `${inputKeys.length === 1 ? 'key' : 'keys'} ${formatTruncatedList(inputKeys.map((key) => formatQuotedKey(key)))}`
  return kind === 'reduce'
    ? say`Reducer ${reducer} on worker ${nodeInSentence(address)} emits ${pairs} from the values of the ${keys}.`
    : say`Reducer ${reducer} on worker ${nodeInSentence(address)} writes ${pairs} to its output file.`
}

const MAX_SHOWN_VALUES = 6

const formatFirstValues = (values: readonly ValueOfPair[]) =>
  `${values.slice(0, MAX_SHOWN_VALUES).join(', ')}${values.length > MAX_SHOWN_VALUES ? `, … (${values.length} values)` : ''}`

/** Returns a text such as `("rose", 1) three times` or `("c", 3) and ("c", 6)`. */
function formatPairCounts(word: string, values: readonly ValueOfPair[]): string {
  const pairs = groups(values, (value) => value).map(
    ([value, { length }]) => `${formatKeyValuePair(word, value)}${formatTimes(length)}`,
  )
  return formatTruncatedList(pairs, 4)
}

const formatTimes = (count: number) => (count === 1 ? '' : count === 2 ? ' twice' : ` ${spellOutCount(count)} times`)
