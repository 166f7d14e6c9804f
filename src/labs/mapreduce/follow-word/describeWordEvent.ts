import { changedValueInSentence, nodeInSentence, type Sentence, say } from '../../../engine/kernel/role.ts'
import type { ValueOfPair } from '../../../protocols/mapreduce/state.ts'
import { formatKeyValuePair, formatQuotedKey, formatTruncatedList } from '../../../protocols/mapreduce/text/phrases.ts'
import { spellOutCount } from './phaseSummaries.ts'
import type { FollowedWordEvent, ReducedWord } from './wordEvents.ts'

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
  const own = formatPairCounts(word, values)
  if (event.isRecorded) {
    const subject = say`Reducer ${reducer ?? ''} on worker ${nodeInSentence(address)}`
    if (kind === 'output') return say`${subject} writes ${changedValueInSentence(own)} to its output file.`
    return values.length > 0
      ? say`${subject} reads its sorted pairs. Its output includes ${changedValueInSentence(own)}.`
      : say`${subject} reads the pairs of this key, and ${changedValueInSentence('outputs no line with the same key')}.`
  }
  const before = events.filter(({ step }) => step <= event.step)
  const parts = new Map(
    before.flatMap((item) =>
      item.kind === 'shuffle' ? [[item.map, `${formatFirstValues(item.values)} from map task ${item.map}`]] : [],
    ),
  )
  const sum = formatTruncatedList([...parts.values()], 4)
  switch (kind) {
    case 'map':
      return say`Map task ${map ?? ''} on worker ${nodeInSentence(address)} emits ${changedValueInSentence(own)}.`
    case 'combine':
      return combiner
        ? say`Map task ${map ?? ''} on worker ${nodeInSentence(address)} combines its pairs for this key into ${changedValueInSentence(own)}, for reducer ${reducer ?? ''}.`
        : say`Map task ${map ?? ''} on worker ${nodeInSentence(address)} writes ${changedValueInSentence(own)} to its local disk, for reducer ${reducer ?? ''}.`
    case 'shuffle': {
      const source = before.findLast((item) => item.kind === 'combine' && item.map === map)?.address
      const from =
        source === undefined || source === address ? say`the same worker` : say`worker ${nodeInSentence(source)}`
      return say`Reducer ${reducer ?? ''} on worker ${nodeInSentence(address)} fetches ${changedValueInSentence(own)} from map task ${map ?? ''} on ${from}.`
    }
    case 'reduce':
      return say`Reducer ${reducer ?? ''} on worker ${nodeInSentence(address)} computes ${changedValueInSentence(own)} from its input: ${sum}.`
    case 'output':
      return say`Reducer ${reducer ?? ''} on worker ${nodeInSentence(address)} writes ${changedValueInSentence(own)} to its output file. The input was ${sum}.`
  }
}

function describeReducedWord(
  { address, kind, reducer = 0 }: FollowedWordEvent,
  { inputKeys, output }: ReducedWord,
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
  const counts = new Map<ValueOfPair, number>()
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1)
  const pairs = [...counts].map(([value, count]) => `${formatKeyValuePair(word, value)}${formatTimes(count)}`)
  return formatTruncatedList(pairs, 4)
}

const formatTimes = (count: number) => (count === 1 ? '' : count === 2 ? ' twice' : ` ${spellOutCount(count)} times`)
