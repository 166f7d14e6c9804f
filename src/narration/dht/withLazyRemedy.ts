import type { Sentence } from '../../engine/record/stepNote.ts'
import type { BlockedWorkExplanation } from '../../engine/run/protocol.ts'

/** Returns a problem whose remedy is searched for when it is first read, so that the page can state it at once. */
export function withLazyRemedy(
  says: Sentence,
  findRemedy: () => BlockedWorkExplanation['remedy'],
): BlockedWorkExplanation {
  let found: Pick<BlockedWorkExplanation, 'remedy'> | undefined
  return {
    says,
    get remedy() {
      found ??= { remedy: findRemedy() }
      return found.remedy
    },
  }
}
