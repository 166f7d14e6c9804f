import type { Address } from '../../../engine/kernel/role.ts'
import { distinctItems, idsOfItems } from '../../../engine/text/collections.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { sortIdsAscending } from '../../../protocols/dht/identifiers.ts'
import type { KademliaNodeState } from '../../../protocols/overlays/kademlia/buckets.ts'
import type { OverlayNodeState } from '../../../protocols/overlays/peer.ts'
import type { OverlaySettings } from '../../../protocols/overlays/settings.ts'
import type { DisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { getDisplayedStepDetails } from '../../../scene/frameFocus.ts'
import type { OverlayFrame } from '../typedRun.ts'
import type { OverlayRequestProgress } from './requestProgress.ts'
import { findDisplayedOverlayRequest } from './requestProgress.ts'

/** The data needed to draw one frame of any of the four overlays. */
export interface OverlayViewModel {
  readonly frame: OverlayFrame
  readonly rules: OverlaySettings
  readonly focus: DisplayedStepDetails
  /** The nodes that exist in this frame, in ascending order. */
  readonly ids: readonly DhtId[]
  /**
   * All nodes of the run, including nodes that join later. Their positions are reserved, so that no node moves when
   * they join.
   */
  readonly allIds: readonly DhtId[]
  readonly request: OverlayRequestProgress | undefined
  readonly chosen: DhtId | undefined
  /** The node whose routing tables are shown. */
  readonly focusedNode: DhtId
  /** The focused node's state before and after the step. */
  readonly before: OverlayNodeState
  readonly after: OverlayNodeState
  /** The nodes that must be visible, the most important first. */
  readonly featured: readonly DhtId[]
}

export function buildOverlayViewModel(frame: OverlayFrame, selected?: Address): OverlayViewModel {
  const ids = sortIdsAscending(frame.addresses as DhtId[])
  const { rules } = frame.state(ids[0] as DhtId) as OverlayNodeState
  const focus = getDisplayedStepDetails(frame)
  const request = findDisplayedOverlayRequest(frame, rules)
  const exists = (id: Address | null | undefined): id is DhtId => id != null && frame.status(id) !== undefined
  const chosen = exists(selected) ? selected : undefined
  const focusedNode = [chosen, findActingNode(focus, request, rules), ...focus.nodes, ids[0]].find(exists) as DhtId
  const state = frame.state(focusedNode) as OverlayNodeState
  const own = frame.last?.node === focusedNode ? frame.last : undefined
  const contacted = idsOfItems([...(request?.hops.toReversed() ?? []), ...(request?.candidates ?? [])])
  return {
    frame,
    rules,
    focus,
    ids,
    request,
    chosen,
    focusedNode,
    allIds: sortIdsAscending(frame.recording.addressesAt(Number.POSITIVE_INFINITY) as DhtId[]),
    before: own?.before ?? state,
    after: own?.after ?? state,
    featured: distinctItems([focusedNode, ...focus.nodes, request?.origin, ...contacted].filter(exists)),
  }
}

/**
 * Returns the node whose routing tables matter in this step: the node that runs the Kademlia lookup, the node that just
 * chose the next hop, or otherwise the node whose state changed.
 */
function findActingNode(
  { lastStep, changes }: DisplayedStepDetails,
  request: OverlayRequestProgress | undefined,
  { overlay }: OverlaySettings,
): Address | null | undefined {
  if (overlay === 'kademlia' && request) return request.origin
  const last = request?.hops.at(-1)
  if (overlay !== 'can' && last?.forwarded && last.id === lastStep?.node) return last.id
  return changes[0]?.node ?? (lastStep?.kind === 'lost' ? lastStep.from : lastStep?.node)
}

/**
 * Returns the view model for the inspector. It differs from the figure's view model only in Kademlia: the figure keeps
 * showing the node that runs the lookup, while the inspector shows the node that has just gained a key or a contact.
 */
export function getOverlayInspectorModel(picture: OverlayViewModel): OverlayViewModel {
  const { frame, focus, chosen, rules } = picture
  if (chosen !== undefined || rules.overlay !== 'kademlia') return picture
  const count = (buckets: unknown) => (buckets as KademliaNodeState['buckets'] | null)?.flat().length
  const change = focus.changes.find(({ field, before, after }) => field !== 'buckets' || count(before) !== count(after))
  return change === undefined ? picture : buildOverlayViewModel(frame, change.node)
}
