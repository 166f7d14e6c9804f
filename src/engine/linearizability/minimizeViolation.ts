import type { RegisterOperation } from './registerOperation.ts'
import { LinearizationSearch } from './registerSearch.ts'
import { RemainingReadsAndWritesByValue } from './valueUsage.ts'

/**
 * Shrinks a non-linearizable history of one register to a minimal subset that is still not linearizable, as far as
 * `bound` allows. Returns the indices of that subset.
 *
 * Reads may be removed, because removing a read never makes a history harder to linearize. A put may be removed only if
 * no remaining read returns its value. Otherwise that read would appear to return a value that was never written.
 * @param blocked Operations called after this time are not part of the violation (`LinearizationSearch.blocked`).
 * @param bound The total number of search states to try before returning the current subset.
 */
export function shrinkNonLinearizableHistory(
  operations: readonly RegisterOperation[],
  blocked: number,
  bound: number,
): number[] {
  // Start with the operations that were called by time `blocked`. Later operations played no part in the violation.
  let kept = operations.flatMap(({ call }, i) => (call <= blocked ? [i] : []))
  let budget = bound
  const fails = (indices: readonly number[]) => {
    if (budget <= 0) return false
    const search = new LinearizationSearch(
      indices.map((i) => operations[i] as RegisterOperation),
      budget,
    )
    const verdict = search.run()
    budget -= search.spent
    return verdict === false
  }
  const operation = (i: number) => operations[i] as RegisterOperation
  const removeWherePossible = (isRemovable: (entry: RegisterOperation) => boolean) => {
    let candidates = kept.filter((i) => isRemovable(operation(i)))
    for (let size = Math.ceil(candidates.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
      for (let start = 0; start < candidates.length;) {
        const chunk = new Set(candidates.slice(start, start + size))
        const rest = kept.filter((i) => !chunk.has(i))
        if (fails(rest)) {
          kept = rest
          candidates = candidates.filter((i) => !chunk.has(i))
        } else start += size
      }
    }
  }
  removeWherePossible(changesNothing)
  const demand = new RemainingReadsAndWritesByValue(kept.map(operation))
  removeWherePossible((entry) => entry.do === 'put' && !demand.isWanted(entry.value))
  return kept
}

const changesNothing = (entry: RegisterOperation) => entry.do === 'get' || (entry.do === 'cas' && entry.ok === false)
