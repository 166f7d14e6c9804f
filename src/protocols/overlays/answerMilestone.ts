import type { Milestone } from '../../engine/kernel/milestone.ts'
import { countLookupHops, type DhtLookupResult } from '../dht/lookupResults.ts'
import { overlayMilestones } from './milestones.ts'
import type { OverlayKeyOperation } from './peer.ts'

/** Returns the milestone for the step at which a user receives the answer to a request. */
export function milestoneForOverlayAnswer({ do: verb, key }: OverlayKeyOperation, answer: DhtLookupResult): Milestone {
  const { owner, value } = answer
  if (owner === null) return overlayMilestones.lookupFailed(key)
  if (verb === 'get') return value === null ? overlayMilestones.readMissing(key) : overlayMilestones.read(owner, key)
  return verb === 'put'
    ? overlayMilestones.store(key)
    : overlayMilestones.findOwner(owner, countLookupHops(owner, answer))
}
