import type { RunningWorld, UserOperation } from '../../engine/kernel/world.ts'
import type { DhtId } from '../dht/identifiers.ts'
import type { DhtLookupResult, DhtLookupVerdict, DhtOperation } from '../dht/lookupResults.ts'
import { getOverlayGlobalView } from './globalView.ts'
import type { OverlayNodeState } from './peer.ts'

export interface OverlayLookupVerdict extends DhtLookupVerdict {
  /**
   * The node that is really responsible for the key, computed from all live members. Null if no node is responsible.
   */
  readonly responsible: DhtId | null
}

export function checkOverlayLookupResult(
  { description, result }: UserOperation,
  world: RunningWorld<OverlayNodeState>,
): OverlayLookupVerdict {
  const { owner, value } = result as DhtLookupResult
  const { groundTruth, overlay } = getOverlayGlobalView(world)
  const responsible = groundTruth.ownerOf((description as DhtOperation).key) ?? null
  return { ok: owner !== null && (owner === responsible || (value !== null && overlay.readsAnyReplica)), responsible }
}

/** Whether an answer names the wrong node. A failed lookup names no node, so it does not count as wrong. */
export const hasWrongOverlayLookupResult = ({ result, judgement }: UserOperation): boolean =>
  (judgement as DhtLookupVerdict | undefined)?.ok === false && (result as DhtLookupResult).owner !== null
