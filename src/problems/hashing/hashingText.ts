import type { Sentence } from '../../engine/record/stepNote.ts'
import { maxOverItems } from '../../engine/text/collections.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { changedValueInSentence, say } from '../../narration/sentence.ts'
import { formatKeysBriefly } from '../chord/ringText.ts'
import type { HashingExerciseAnswer, RingOrModuloServerFieldName } from './solveHashing.ts'

const MAX_LISTED_KEYS = 5

/** Returns "no key", "key 5", "keys 5 and 18", or only the count if there are many keys. */
export function formatHashedKeys(keys: readonly number[]): string {
  return keys.length === 0 ? 'no key' : formatKeysBriefly(keys, MAX_LISTED_KEYS)
}

export function describeAddedOrRemovedServer({ change }: HashingExerciseAnswer): string | undefined {
  return change && `Server ${change.server.name} is ${change.kind === 'add' ? 'added' : 'removed'}`
}

export function describeHashingExerciseAnswer({
  change,
  rows,
  serversAfter,
  movedOnRing,
  movedByModulo,
}: HashingExerciseAnswer): Sentence {
  const ofAll = (count: number) => `${count} of ${formatCount(rows.length, 'key')}`
  if (change === undefined) {
    const largestLoad = (scheme: RingOrModuloServerFieldName) =>
      maxOverItems(serversAfter, ({ name }) => rows.filter(({ after }) => after[scheme] === name).length)
    return say`Each key belongs to ${changedValueInSentence('the next server clockwise')}. The busiest server stores ${ofAll(largestLoad('ringServer'))}. With mod ${serversAfter.length}, the busiest server stores ${formatCount(largestLoad('moduloServer'), 'key')}.`
  }
  const verb = change.kind === 'add' ? 'added' : 'removed'
  return say`When server ${change.server.name} is ${verb}, consistent hashing ${changedValueInSentence(`moves ${formatHashedKeys(movedOnRing)}`)}. Hashing with mod\u00a0N moves ${ofAll(movedByModulo.length)}.`
}
