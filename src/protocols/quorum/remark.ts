import { errorSegment, type Sentence, say } from '../../engine/kernel/role.ts'
import type { UserOperation, World } from '../../engine/kernel/world.ts'
import { breaksOrder } from './history.ts'
import { type Judgement, putOf } from './judgement.ts'
import type { Asked } from './messages.ts'

/**
 * Returns a clause that says why a get's result is wrong. The client cannot know this, because it sees only its own
 * messages.
 */
export function remark(operation: UserOperation, world: World<unknown>): Sentence | undefined {
  const { description, judgement } = operation
  const got = (judgement as Judgement | undefined)?.get
  if (got === undefined) return undefined
  if (!got.fresh) {
    const missed = putOf(got.newest, world.operations)
    return say`: ${errorSegment('a stale read')}, because it misses the write of ${missed?.value ?? 'a newer value'}`
  }
  const { key } = description as Asked
  return breaksOrder(world, key) ? say`. This result makes the history ${errorSegment('not linearizable')}` : undefined
}
