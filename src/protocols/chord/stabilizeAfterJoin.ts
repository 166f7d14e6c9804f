import { createCommandInstruction, type KernelInstruction } from '../../engine/kernel/instruction.ts'
import type { World } from '../../engine/kernel/world.ts'
import type { DhtId } from '../dht/identifiers.ts'
import { liveDhtNodes } from '../dht/liveNodes.ts'
import type { ChordAction, ChordConfig } from './config.ts'
import type { ChordCommand, ChordState } from './messages.ts'
import { proceduresToRebuildList } from './settings.ts'

type Instructions = Generator<KernelInstruction<ChordCommand>, void>

/**
 * Completes a join with `"stabilize": true` or `autoRepair`. The new node stabilizes, and then each node whose successor
 * list must include it. A lost message is not sent again, so the join then stays unfinished.
 */
export function* stabilizeAfterJoin(action: ChordAction, world: World<ChordState>, config: ChordConfig): Instructions {
  if (action.do !== 'join' || !(action.stabilize || config.autoRepair)) return
  const successorOf = (id: DhtId) => world.state(id)?.successor ?? null
  const members = liveDhtNodes(world).filter((id) => successorOf(id) !== null)
  const position = members.indexOf(action.node)
  if (position < 0) return
  const memberAt = (offset: number) => members.at((position + offset) % members.length) as DhtId

  // The new node's neighbors may be joining too, and the ring reaches it only if they finish as well.
  const linked = new Set(members.map(successorOf))
  const countJoining = (direction: 1 | -1) =>
    Math.max(
      0,
      members.findIndex((_, i) => linked.has(memberAt(direction * (i + 1)))),
    )
  const [first, last] = [countJoining(1), -countJoining(-1) - config.successors]

  // The nodes go counterclockwise, because each builds its list from its successor's list.
  for (let offset = first; offset >= last; offset--) {
    const member = memberAt(offset)
    // One stabilize() moves a successor pointer back by only one node.
    const tried = new Set<DhtId | null>()
    do {
      tried.add(successorOf(member))
      for (const verb of proceduresToRebuildList(config)) yield createCommandInstruction(member, { do: verb })
    } while (successorOf(member) !== memberAt(offset + 1) && !tried.has(successorOf(member)))
  }
}
