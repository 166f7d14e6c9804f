import { isModelCheckerOperationId } from '../../../engine/checker/operationIds.ts'
import type { UserOperation } from '../../../engine/kernel/world.ts'
import { isPutRequest } from '../invariants/checkOperation.ts'
import type { QuorumScenarioTraits } from './scenarioTraits.ts'

/**
 * Whether a put that starts later always has a newer timestamp. The model checker advances its clock after each put, so
 * this normally holds. But a put that started before the search can share its timestamp with another client's put.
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
 * Whether `SetsOverlap` is the only checked property and cannot depend on the stored values. It then compares each
 * get's quorum with the quorum of the last put that completed before the get, whichever value the get returns. The
 * result is false if a read repair could make a get fail.
 */
export function isOnlyQuorumOverlapRelevant(
  operations: readonly UserOperation[],
  traits: QuorumScenarioTraits,
): boolean {
  const { checks, hasRepair, canLoseMessages, hasAction } = traits
  if (!checks('SetsOverlap') || checks('FreshReads') || !traits.areRefusalsOptional) return false
  return !(hasRepair && (canLoseMessages || hasAction('refuse'))) && doLaterPutsHaveNewerTimestamps(operations, traits)
}
