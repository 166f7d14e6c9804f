import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Step } from '../../../engine/record/step.ts'
import type { ChordCommand } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { toCheckedDhtLookup } from '../../../protocols/dht/lookupResults.ts'
import type { DisplayedStepDetails } from '../../../scene/frameFocus.ts'
import type { ChordFrame } from '../typedRun.ts'
import { findChoiceOfLostHop } from './fingerSearch.ts'
import { getChordQueryFromMessage } from './getChordQueryFromMessage.ts'

/** The pseudocode lines in which a node chooses a next hop or sets a finger. */
const FINGER_LINES = /^(closest\.|fix\.|find\.forward$|lookup\.last$|timeout\.retry$)/
const COMMANDS_WITH_LOOKUPS: readonly string[] = ['join', 'fixFingers', 'lookup', 'get', 'put']
const MAX_STEPS_BACK = 256

/**
 * Returns the node whose finger table is shown: the clicked node, or else the node that uses its table at this step. If
 * no node uses its table, returns a node that a crash affects, or the node that started the latest join or lookup.
 */
export function chooseNodeWhoseFingersToShow(
  frame: ChordFrame,
  focus: DisplayedStepDetails,
  clicked: DhtId | undefined,
): DhtId | undefined {
  // A node that the user has crashed is still selected, but its table explains no later step.
  if (clicked !== undefined && isNodeUp(frame, clicked)) return clicked
  // The sender's table explains why a lost query took this hop.
  const last = findChoiceOfLostHop(frame) ?? frame.last
  if (last?.node != null && !isFingerQuery(last) && last.notes.some(({ line = '' }) => FINGER_LINES.test(line)))
    return last.node as DhtId
  const changed = focus.changes.find(({ field }) => field === 'fingers')
  if (changed !== undefined) return changed.node as DhtId
  const candidates = [findNodeWithFingerToCrash(frame), latestInitiator(frame), ...focus.nodes, ...frame.addresses] as (
    | DhtId
    | undefined
  )[]
  // Before the first step, show the table of the node that acts first. If that node has yet to join, its table is
  // empty.
  const firstActor = last === undefined && frame.next?.kind === 'command' ? (frame.next.node as DhtId) : undefined
  return firstActor ?? candidates.find((id) => id !== undefined && isNodeUp(frame, id))
}

/**
 * Returns whether a step handles a query that another node sent to fill its finger table. During such a step, the stage
 * keeps showing the table that is being filled.
 */
function isFingerQuery({ kind, input }: Step): boolean {
  return kind === 'message' && getChordQueryFromMessage(input)?.do === 'finger'
}

/** At a crash, returns a node with a finger to the crashed node. A node on the latest lookup's path is preferred. */
function findNodeWithFingerToCrash(frame: ChordFrame): DhtId | undefined {
  const { last, operations, addresses } = frame
  if (last?.kind !== 'crash') return undefined
  const path = operations.slice(-1).flatMap((operation) => toCheckedDhtLookup(operation).path)
  return [...path, ...(addresses as readonly DhtId[])].find(
    (id) => isNodeUp(frame, id) && frame.state(id)?.fingers.includes(last.node as DhtId),
  )
}

function latestInitiator({ recording, cursor }: ChordFrame): DhtId | undefined {
  for (let index = cursor; index > Math.max(0, cursor - MAX_STEPS_BACK); index--) {
    const step = recording.step(index)
    if (step?.kind === 'command' && COMMANDS_WITH_LOOKUPS.includes((step.input as ChordCommand).do))
      return step.node as DhtId
  }
  return undefined
}
