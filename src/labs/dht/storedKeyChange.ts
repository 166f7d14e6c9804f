import { distinctItems } from '../../engine/text/collections.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import type { DisplayedStepDetails } from '../../scene/frameFocus.ts'
import { findFieldChangeInCurrentStep } from '../../scene/frameFocus.ts'

/**
 * Returns a node's stored keys before and after the displayed step. `all` lists the keys that are in either version.
 *
 * @param keys the keys that the node stores now.
 */
export function getOldAndNewStoredKeys<Keys extends object>(focus: DisplayedStepDetails, id: DhtId, keys: Keys) {
  const change = findFieldChangeInCurrentStep(focus, id, 'keys')
  const before = (change?.before ?? keys) as Keys
  const after = (change?.after ?? keys) as Keys
  return { before, after, all: distinctItems([...Object.keys(before), ...Object.keys(after)]) }
}
