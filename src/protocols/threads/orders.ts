import { InterleavingCounter } from '../../engine/explore/interleavings.ts'
import { createModelCheckQuery } from '../../engine/explore/questionAt.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { threads } from './protocol.ts'
import type { ThreadsCommand, ThreadsMessage, ThreadsState, ThreadsTimer } from './state.ts'
import { Survey } from './survey.ts'

/** Returns all interleavings of a scenario's threads from the initial state, ignoring the scenario's own schedule. */
export function ordersOf(
  scenario: Scenario,
): InterleavingCounter<ThreadsState, ThreadsMessage, ThreadsTimer, ThreadsCommand> {
  const question = createModelCheckQuery(threads, { ...scenario, actions: [], may: [] }, 0, { settles: true })
  return new InterleavingCounter(question, (world) => {
    const { code, isWrong } = new Survey(world).outcome as NonNullable<Survey['outcome']>
    // Results are grouped and sorted by this text, so it holds the outcome code. Display it with
    // `formatThreadsOutcome`.
    return { words: code, isWrong }
  })
}
