import { changeSegment, nodeSegment, type Sentence, say } from '../../../engine/kernel/role.ts'
import type { PairValue } from '../../../protocols/mapreduce/state.ts'
import { formatKeyValuePair, formatTruncatedList } from '../../../protocols/mapreduce/text/phrases.ts'
import { spellOutCount } from './phaseSummaries.ts'
import type { WordEvent } from './wordEvents.ts'

/**
 * Returns the narration for a step that affects the followed word, such as "Map task 0 on worker w1 emits ("rose", 1)
 * twice."
 */
export function describeWordEvent(
  event: WordEvent,
  word: string,
  events: readonly WordEvent[],
  combiner: boolean,
): Sentence {
  const { address, kind, map, reducer, values } = event
  const own = formatPairCounts(word, values)
  const before = events.filter(({ step }) => step <= event.step)
  const parts = new Map(
    before.flatMap((item) =>
      item.kind === 'shuffle' ? [[item.map, `${formatFirstValues(item.values)} from map task ${item.map}`]] : [],
    ),
  )
  const sum = formatTruncatedList([...parts.values()], 4)
  switch (kind) {
    case 'map':
      return say`Map task ${map ?? ''} on worker ${nodeSegment(address)} emits ${changeSegment(own)}.`
    case 'combine':
      return combiner
        ? say`Map task ${map ?? ''} on worker ${nodeSegment(address)} combines its pairs for this key into ${changeSegment(own)}, for reducer ${reducer ?? ''}.`
        : say`Map task ${map ?? ''} on worker ${nodeSegment(address)} writes ${changeSegment(own)} to its local disk, for reducer ${reducer ?? ''}.`
    case 'shuffle': {
      const source = before.findLast((item) => item.kind === 'combine' && item.map === map)?.address
      const from =
        source === undefined || source === address ? say`the same worker` : say`worker ${nodeSegment(source)}`
      return say`Reducer ${reducer ?? ''} on worker ${nodeSegment(address)} fetches ${changeSegment(own)} from map task ${map ?? ''} on ${from}.`
    }
    case 'reduce':
      return say`Reducer ${reducer ?? ''} on worker ${nodeSegment(address)} computes ${changeSegment(own)} from its input: ${sum}.`
    case 'output':
      return say`Reducer ${reducer ?? ''} on worker ${nodeSegment(address)} writes ${changeSegment(own)} to its output file. The input was ${sum}.`
  }
}

const MAX_SHOWN_VALUES = 6

const formatFirstValues = (values: readonly PairValue[]) =>
  `${values.slice(0, MAX_SHOWN_VALUES).join(', ')}${values.length > MAX_SHOWN_VALUES ? `, … (${values.length} values)` : ''}`

/** Returns a text such as `("rose", 1) three times` or `("c", 3) and ("c", 6)`. */
function formatPairCounts(word: string, values: readonly PairValue[]): string {
  const counts = new Map<PairValue, number>()
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1)
  const pairs = [...counts].map(([value, count]) => `${formatKeyValuePair(word, value)}${formatTimes(count)}`)
  return formatTruncatedList(pairs, 4)
}

const formatTimes = (count: number) => (count === 1 ? '' : count === 2 ? ' twice' : ` ${spellOutCount(count)} times`)
