import { isModelCheckerOperationId } from '../../../engine/checker/nodeTransitions.ts'
import type { UserOperation } from '../../../engine/kernel/world.ts'
import { isPutRequest } from '../invariants/checkOperation.ts'
import type { QuorumScenarioTraits } from './scenarioTraits.ts'

/**
 * Whether a put that starts later always has a newer timestamp. The search's clock advances after each put, but a put
 * from before the search can have the same timestamp as another client's put.
 */
export function doLaterPutsHaveNewerTimestamps(
  operations: readonly UserOperation[],
  traits: QuorumScenarioTraits,
): boolean {
  if (!traits.hasExactTimestamps) return false
  return (
    traits.hasOneWriter || operations.filter(isPutRequest).every((put) => isModelCheckerOperationId(put.idInNodeStates))
  )
}

/**
 * Whether the search checks only `SetsOverlap`, and stored values cannot affect it. Each get is then compared with the
 * last put that completed before it, whatever value it returns. This holds only if a read repair cannot make the get
 * fail.
 */
export function checksOnlyQuorumOverlap(operations: readonly UserOperation[], traits: QuorumScenarioTraits): boolean {
  const { checks, hasRepair, canLoseMessages, hasAction } = traits
  if (!checks('SetsOverlap') || checks('FreshReads') || !traits.areRefusalsOptional) return false
  return !(hasRepair && (canLoseMessages || hasAction('refuse'))) && doLaterPutsHaveNewerTimestamps(operations, traits)
}
