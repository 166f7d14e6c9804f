import { changedValueInSentence, type Sentence, say } from '../../../../engine/kernel/role.ts'
import { formatCount } from '../../../../engine/text/plural.ts'
import type { HashingAnswer } from './solveHashing.ts'

const MAX_LISTED_KEYS = 5

/** Returns "no key", "key 5", "keys 5 and 18", or only the count if there are many keys. */
export function formatHashedKeys(keys: readonly number[]): string {
  if (keys.length === 0) return 'no key'
  if (keys.length > MAX_LISTED_KEYS) return `${keys.length} keys`
  return keys.length === 1 ? `key ${keys[0]}` : `keys ${keys.slice(0, -1).join(', ')} and ${keys.at(-1)}`
}

export function describeHashingChange({ change }: HashingAnswer): string | undefined {
  return change && `Server ${change.server.name} is ${change.kind === 'add' ? 'added' : 'removed'}`
}

export function hashingHeadline({ change, rows, serversAfter, movedOnRing, movedByModulo }: HashingAnswer): Sentence {
  const ofAll = (count: number) => `${count} of ${formatCount(rows.length, 'key')}`
  if (change === undefined) {
    const largestLoad = (scheme: 'ringServer' | 'moduloServer') =>
      Math.max(...serversAfter.map(({ name }) => rows.filter(({ after }) => after[scheme] === name).length))
    return say`Each key belongs to ${changedValueInSentence('the next server clockwise')}. The busiest server stores ${ofAll(largestLoad('ringServer'))}. With mod ${serversAfter.length}, the busiest server stores ${formatCount(largestLoad('moduloServer'), 'key')}.`
  }
  const verb = change.kind === 'add' ? 'added' : 'removed'
  return say`When server ${change.server.name} is ${verb}, consistent hashing ${changedValueInSentence(`moves ${formatHashedKeys(movedOnRing)}`)}. Hashing with mod\u00a0N moves ${ofAll(movedByModulo.length)}.`
}
