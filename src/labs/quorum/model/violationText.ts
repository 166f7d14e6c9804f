import type { Frame } from '../../../engine/record/frame.ts'
import type { QuorumOperationVerdict } from '../../../protocols/quorum/invariants/checkOperation.ts'
import type { QuorumRequest } from '../../../protocols/quorum/messages.ts'
import { truncateLabel } from '../../../scene/graphics/fitText.ts'

/** The number of characters of a key that fit in an invariant's label. */
const MAX_KEY_LENGTH = 6

/**
 * Returns the text that is shown instead of an invariant's name while the invariant is violated, such as "Read 2 is
 * stale".
 *
 * @param where The nodes or keys that violate the invariant.
 */
export function quorumViolationLabel(
  property: string,
  frame: Frame<unknown>,
  where: readonly unknown[],
): string | undefined {
  switch (property) {
    case 'FreshReads':
      return staleReadsText(positionsOfViolatingGets(property, frame))
    case 'SetsOverlap':
      return 'Quorums do not overlap'
    case 'NoInventedValues':
      return 'A read returned a value never written'
    case 'EveryPutOnWReplicas':
      return where.length === 1
        ? `Key ${truncateLabel(String(where[0]), MAX_KEY_LENGTH)} is on too few replicas`
        : 'Keys are on too few replicas'
    case 'Linearizable':
      return 'Not linearizable'
    default:
      return undefined
  }
}

const CHECKED_FIELDS = { FreshReads: 'fresh', SetsOverlap: 'overlaps', NoInventedValues: 'known' } as const

/** Returns the positions of the gets that violate a property, counted from 1 among all gets of the run. */
export function positionsOfViolatingGets(
  property: keyof typeof CHECKED_FIELDS,
  { operations }: Frame<unknown>,
): number[] {
  const gets = operations.filter(({ description }) => (description as QuorumRequest).do === 'get')
  return gets.flatMap(({ judgement }, i) => {
    const checked = (judgement as QuorumOperationVerdict | undefined)?.get
    return checked === undefined || checked[CHECKED_FIELDS[property]] ? [] : [i + 1]
  })
}

/** "Read 1 is stale" or "3 reads are stale". */
function staleReadsText(positions: readonly number[]): string | undefined {
  if (positions.length === 0) return undefined
  return positions.length === 1 ? `Read ${positions[0]} is stale` : `${positions.length} reads are stale`
}
