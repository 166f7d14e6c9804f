import { createModelCheckQuery } from '../../engine/checker/createQuery.ts'
import { InterleavingCounter } from '../../engine/checker/interleavings.ts'
import type { ThreadsScenario } from './config.ts'
import { threadsProtocol } from './protocol.ts'
import { encodeThreadsOutcome } from './releasedCodes.ts'
import { ThreadsSnapshot } from './snapshot.ts'
import type { ThreadsCommand, ThreadsMessage, ThreadsNodeState, ThreadsTimer } from './state.ts'

/** Returns all interleavings of a scenario's threads from the initial state, ignoring the scenario's own schedule. */
export function threadInterleavingsOf(
  scenario: ThreadsScenario,
): InterleavingCounter<ThreadsNodeState, ThreadsMessage, ThreadsTimer, ThreadsCommand> {
  const question = createModelCheckQuery(threadsProtocol, { ...scenario, actions: [], may: [] }, 0, { settles: true })
  return new InterleavingCounter(question, (world) => {
    const outcome = new ThreadsSnapshot(world).outcome as NonNullable<ThreadsSnapshot['outcome']>
    // Results are grouped and sorted by `words`. So `words` holds the outcome's permanent identifier instead of its
    // displayed text, and rewording that text cannot change the results.
    return { words: encodeThreadsOutcome(outcome), isWrong: outcome.isWrong }
  })
}
