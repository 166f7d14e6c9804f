import type { CanNodeState } from '../../../protocols/overlays/can/state.ts'
import { distanceToZones, idToTorusPoint } from '../../../protocols/overlays/can/zones.ts'
import type { KademliaCandidate } from '../../../protocols/overlays/kademlia/buckets.ts'
import { xorDistance } from '../../../protocols/overlays/kademlia/buckets.ts'
import type { OverlayKeyOperation } from '../../../protocols/overlays/peer.ts'
import { sharedPrefixLength } from '../../../protocols/overlays/prefix/digits.ts'
import type { OverlaySettings } from '../../../protocols/overlays/settings.ts'
import type { OverlayRequestProgress, VisitedOverlayNode } from './requestProgress.ts'
import { getPrefixNextHopReason } from './routingReason.ts'

export const KADEMLIA_CANDIDATE_LABELS: Readonly<Record<KademliaCandidate['status'], string>> = {
  heard: 'not queried',
  asked: 'queried',
  answered: 'replied',
  silent: 'timed out',
}

/** Returns the distance from the zones of a node on the path to the target point. */
export const getCanDistanceToTarget = ({ state }: VisitedOverlayNode, { key }: OverlayKeyOperation): number =>
  distanceToZones((state as CanNodeState).zones, idToTorusPoint(key, state.rules))

export const formatCanDistance = (distance: number): string =>
  distance >= 1 ? distance.toFixed(1) : String(Number(distance.toPrecision(1)))

/** Returns the progress of a request as a table, with column titles and one row per node. */
export function buildOverlayProgressTable(
  { task, hops, candidates, origin }: OverlayRequestProgress,
  rules: OverlaySettings,
): { titles: string[]; rows: (string | number)[][] } {
  if (rules.overlay === 'kademlia')
    return {
      titles: ['Node', 'XOR distance', 'Learned from', 'Status'],
      rows: candidates.map(({ id, via, status }) => [
        id,
        xorDistance(id, task.key),
        via,
        id === origin ? 'asks' : KADEMLIA_CANDIDATE_LABELS[status],
      ]),
    }
  if (rules.overlay === 'can')
    return {
      titles: ['Node', 'Distance', 'Next hop'],
      rows: hops.map((hop) => [hop.id, formatCanDistance(getCanDistanceToTarget(hop, task)), hop.forwarded?.to ?? '']),
    }
  return {
    titles: ['Node', 'Shared digits', 'Reason', 'Next hop'],
    rows: hops.map((hop) => [
      hop.id,
      sharedPrefixLength(hop.id, task.key, rules),
      getPrefixNextHopReason(hop, task).label,
      hop.forwarded?.to ?? '',
    ]),
  }
}
