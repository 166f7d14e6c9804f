import type { ModelCheckSpec } from '../../engine/checker/modelCheckSpec.ts'
import type { TiersMessage, TiersNodeState, TiersTimer } from './messages.ts'

/**
 * For the model checker, the hedge timer races with the replies. Statistics counters are ignored, because they do not
 * affect a page.
 */
export const tiersModelCheckSpec: ModelCheckSpec<TiersNodeState, TiersMessage, TiersTimer> = {
  classifyTimer: (timer) => (timer.do === 'timeout' ? 'timeout' : 'work'),
  canonicalState(state) {
    if (state.role === 'copy') return { ...state, hits: 0, misses: 0 }
    if (state.role === 'web')
      return {
        ...state,
        open: state.open.map((item) => ({
          ...item,
          missing: item.missing.toSorted((a, b) => (a < b ? -1 : 1)),
        })),
      }
    return state.role === 'database' ? { ...state, reads: 0 } : state
  },
}
