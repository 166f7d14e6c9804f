import type { RegisterOperation } from './registerOperation.ts'
import { RegisterSearch } from './registerSearch.ts'
import { ValueDemand } from './valueDemand.ts'

/**
 * The smallest part of a history of one register that no order explains by itself: none of its operations can be left
 * out, as far as the bound lets that be seen. What may be left out is an answer, because the rest is no easier to
 * explain with it, and a put whose value no answer that is left has seen; a put that was seen stays, so that what is
 * left does not look like an answer out of nowhere. Given as indices of the operations, which must violate.
 * @param blocked What was called later than this has no part in it (`RegisterSearch.blocked`).
 * @param bound Configurations that are tried in all before the set is left as it is.
 */
export function smallestViolation(operations: readonly RegisterOperation[], blocked: number, bound: number): number[] {
  // No attempt failed because of anything that was called later.
  let kept = operations.flatMap(({ call }, i) => (call <= blocked ? [i] : []))
  let left = bound
  const fails = (some: readonly number[]) => {
    if (left <= 0) return false
    const search = new RegisterSearch(
      some.map((i) => operations[i] as RegisterOperation),
      left,
    )
    const verdict = search.run()
    left -= search.spent
    return verdict === false
  }
  const operation = (i: number) => operations[i] as RegisterOperation
  const leaveOut = (canGo: (one: RegisterOperation) => boolean) => {
    let candidates = kept.filter((i) => canGo(operation(i)))
    for (let size = Math.ceil(candidates.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
      for (let start = 0; start < candidates.length; ) {
        const chunk = new Set(candidates.slice(start, start + size))
        const rest = kept.filter((i) => !chunk.has(i))
        if (fails(rest)) {
          kept = rest
          candidates = candidates.filter((i) => !chunk.has(i))
        } else start += size
      }
    }
  }
  leaveOut(changesNothing)
  const demand = new ValueDemand(kept.map(operation))
  leaveOut((one) => one.do === 'put' && !demand.isWanted(one.value))
  return kept
}

const changesNothing = (one: RegisterOperation) => one.do === 'get' || (one.do === 'cas' && one.ok === false)
