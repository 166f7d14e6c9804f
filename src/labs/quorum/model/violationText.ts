import type { Frame } from '../../../engine/record/frame.ts'
import { truncateLabel } from '../../../scene/graphics/fitText.ts'
import { quorumOperationsOf, verdictOnQuorumGet } from './typedFrame.ts'

/** The number of characters of a key that fit in an invariant's label. */
const MAX_KEY_LENGTH = 6

/**
 * Returns the text that is shown instead of an invariant's name while the invariant is violated, such as "Read 2 is
 * stale".
 *
 * @param where The nodes or keys that violate the invariant.
 */
export function formatQuorumViolationLabel(
  property: string,
  frame: Frame,
  where: readonly unknown[],
): string | undefined {
  if (property === 'FreshReads') return staleReadsText(getOrdinalsOfViolatingReads(property, frame))
  return property === 'EveryPutOnWReplicas' && where.length === 1
    ? `Key ${truncateLabel(String(where[0]), MAX_KEY_LENGTH)} is on too few replicas`
    : undefined
}

const CHECKED_FIELDS = { FreshReads: 'fresh', SetsOverlap: 'overlaps', NoInventedValues: 'known' } as const

/** Returns the positions of the gets that violate a property, counted from 1 among all gets of the run. */
export function getOrdinalsOfViolatingReads(property: keyof typeof CHECKED_FIELDS, frame: Frame): number[] {
  const gets = quorumOperationsOf(frame).filter(({ description }) => description.do === 'get')
  return gets.flatMap((get, i) => {
    const checked = verdictOnQuorumGet(get)
    return checked === undefined || checked[CHECKED_FIELDS[property]] ? [] : [i + 1]
  })
}

/** Returns a text such as "Read 1 is stale" or "3 reads are stale". */
function staleReadsText(positions: readonly number[]): string | undefined {
  if (positions.length === 0) return undefined
  return positions.length === 1 ? `Read ${positions[0]} is stale` : `${positions.length} reads are stale`
}
