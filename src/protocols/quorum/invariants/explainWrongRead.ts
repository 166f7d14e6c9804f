import { errorSegment, type Sentence, say } from '../../../engine/kernel/role.ts'
import type { UserOperation, World } from '../../../engine/kernel/world.ts'
import type { QuorumRequest } from '../messages.ts'
import { findPutByVersion, type QuorumOperationVerdict } from './checkOperation.ts'
import { lastReturnBrokeLinearizability } from './linearizability.ts'

/**
 * Returns a clause that says why a get's result is wrong. The client cannot know this, because it sees only its own
 * messages.
 */
export function explainWrongQuorumRead(operation: UserOperation, world: World<unknown>): Sentence | undefined {
  const { description, judgement } = operation
  const readVerdict = (judgement as QuorumOperationVerdict | undefined)?.get
  if (readVerdict === undefined) return undefined
  if (!readVerdict.fresh) {
    const missed = findPutByVersion(readVerdict.newest, world.operations)
    return say`: ${errorSegment('a stale read')}, because it misses the write of ${missed?.value ?? 'a newer value'}`
  }
  const { key } = description as QuorumRequest
  return lastReturnBrokeLinearizability(world, key)
    ? say`. This result makes the history ${errorSegment('not linearizable')}`
    : undefined
}
