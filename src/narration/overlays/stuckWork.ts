import type { World } from '../../engine/kernel/world.ts'
import type { BlockedWorkExplanation } from '../../engine/run/protocol.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { indexItemsBy } from '../../engine/text/collections.ts'
import { type DhtId, sortIdsAscending } from '../../protocols/dht/identifiers.ts'
import { liveDhtNodes } from '../../protocols/dht/liveNodes.ts'
import { toCheckedDhtLookup } from '../../protocols/dht/lookupResults.ts'
import { createDhtWhatIfSimulator, type DhtWhatIfSimulator } from '../../protocols/dht/trialRun.ts'
import type { OverlayActionInput } from '../../protocols/overlays/config.ts'
import { GlobalViewOfOverlay } from '../../protocols/overlays/globalView.ts'
import { clearPendingOverlayWork, type OverlayNodeState } from '../../protocols/overlays/peer.ts'
import { overlayProtocol } from '../../protocols/overlays/protocol.ts'
import {
  fewDhtNodesInSentence,
  dhtNodeInSentence as node,
  PARTITIONED_NETWORK_PROBLEM,
  dhtNodeAtSentenceStart as subject,
} from '../dht/sentences.ts'
import { withLazyRemedy } from '../dht/withLazyRemedy.ts'
import { messageInSentence, say } from '../sentence.ts'

type TrialRun = DhtWhatIfSimulator<OverlayNodeState>

/**
 * A suggested repair is first tested in a simulation, but only up to this many nodes. A larger simulation would block
 * the page.
 */
const MAX_TRIAL_NODES = 32
const MAX_REPAIR_ROUNDS = 4

/** Returns the work that is unfinished at the end of a run, with suggested remedies. */
export function findUnfinishedOverlayWork(
  world: World<OverlayNodeState>,
  scenario: Scenario,
): BlockedWorkExplanation[] {
  const view = new GlobalViewOfOverlay(world)
  const [member] = sortIdsAscending(view.members.keys())
  if (member === undefined)
    return [
      {
        says: say`All member nodes have crashed`,
        remedy: { label: 'Recover all', actions: [{ do: 'recover', node: 'all' }] },
      },
    ]
  const nonMembers = liveDhtNodes(world).filter((id) => !view.members.has(id))
  const outdated = findOutdatedOverlayNodes(view)
  const found: BlockedWorkExplanation[] = [
    ...(outdated.length === 0
      ? []
      : [
          withLazyRemedy(say`Routing tables or keys are out of date at ${fewDhtNodesInSentence(outdated)}`, () =>
            findRepair(
              view,
              member,
              createDhtWhatIfSimulator(overlayProtocol, world, scenario, clearPendingOverlayWork),
            ),
          ),
        ]),
    ...nonMembers.map((id) => ({
      says: say`${subject(id)} has not joined`,
      remedy: { label: `Retry the join of node ${id}`, actions: [{ do: 'join', node: id, via: member }] },
    })),
    ...findUnansweredRequests(view, member),
  ]
  return found.length > 0 && world.networkPartition ? [PARTITIONED_NETWORK_PROBLEM] : found
}

export function findOutdatedOverlayNodes(view: GlobalViewOfOverlay): DhtId[] {
  const properties = [...view.overlay.properties, 'NoDeadEntries' as const]
  return sortIdsAscending(
    new Set([
      ...properties.flatMap((name) => [...view.violatorsOf(name)]),
      ...view.keyStatus.misplacedKeyHolders,
      ...view.keyStatus.missingReplicas,
    ]),
  )
}

function findRepair(view: GlobalViewOfOverlay, via: DhtId, trial: TrialRun): BlockedWorkExplanation['remedy'] {
  const repair = { do: 'repair', node: 'all' } as const
  if (view.members.size > MAX_TRIAL_NODES) return { label: 'Repair all', actions: [repair] }
  for (const [label, action] of [
    ['Repair all', repair],
    [`Repair all via node ${via}`, { ...repair, via }],
  ] as const) {
    for (let rounds = 1; rounds <= MAX_REPAIR_ROUNDS; rounds++) {
      const actions = Array<OverlayActionInput>(rounds).fill(action)
      const after = trial(actions)
      if (after !== undefined && findOutdatedOverlayNodes(new GlobalViewOfOverlay(after)).length === 0)
        return { label, actions }
    }
  }
  return undefined
}

/** Returns the requests that got no answer, except those that were repeated later. */
function findUnansweredRequests({ world, members }: GlobalViewOfOverlay, member: DhtId): BlockedWorkExplanation[] {
  const latest = indexItemsBy(world.operations.map(toCheckedDhtLookup), (item) => `${item.do}(${item.key})`)
  return [...latest].flatMap(([requestText, { do: verb, key: asked, from, owner }]) => {
    if (owner !== null) return []
    const says = say`${messageInSentence(requestText)} from ${node(from)} got no reply`
    // Offer no retry for a put, because the user must enter the value again.
    if (verb === 'put') return { says }
    const retry = { do: verb, key: asked, from: members.has(from) ? from : member }
    return { says, remedy: { label: 'Retry', actions: [retry] } }
  })
}
