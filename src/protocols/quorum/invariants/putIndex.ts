import type { UserOperation } from '../../../engine/kernel/world.ts'
import { getOrCompute } from '../../collections.ts'
import type { QuorumRequest } from '../messages.ts'

/** The puts to one key. The oldest puts are summarized, so that checking a get need not read them again. */
interface IndexedPuts {
  /** The positions of the puts in the run's list of operations. */
  readonly positions: number[]
  /** The number of old puts that a check can skip, because `latest` keeps the newest of them. All have returned. */
  summarized: number
  /** The summary of the old puts: those that succeeded and that no other old put supersedes. */
  latest: UserOperation[]
  /** An operation id. Every operation with a higher id started after all summarized puts had returned. */
  returnedBy: number
}

const indexes = new WeakMap<readonly UserOperation[], { length: number; readonly byKey: Map<string, IndexedPuts> }>()

/** Returns the puts to a key. The kernel's list of operations only grows, so each operation is indexed once. */
export function indexPutsToKey(operations: readonly UserOperation[], key: string): IndexedPuts | undefined {
  const index = getOrCompute(indexes, operations, () => ({ length: 0, byKey: new Map<string, IndexedPuts>() }))
  for (; index.length < operations.length; index.length++) {
    const request = (operations[index.length] as UserOperation).description as QuorumRequest
    if (request.do !== 'put') continue
    const puts = getOrCompute(index.byKey, request.key, () => ({
      positions: [],
      summarized: 0,
      latest: [],
      returnedBy: 0,
    }))
    puts.positions.push(index.length)
  }
  return index.byKey.get(key)
}
