import type { ModelCheckBounds, ModelCheckSpec } from '../../engine/checker/modelCheckSpec.ts'
import type { World } from '../../engine/kernel/world.ts'
import { isNodeUp } from '../../engine/kernel/world.ts'
import type { DhtId } from '../dht/identifiers.ts'
import { liveDhtNodes } from '../dht/liveNodes.ts'
import type { ChordAction, ChordScenario } from './config.ts'
import type { ChordMessage, ChordState, ChordTimer } from './messages.ts'
import { createChordModelCheckReduction } from './modelCheckReduction.ts'
import { chordSettingsOf, phasesOfMaintenanceRound } from './settings.ts'
import { successorListOf } from './state.ts'

/**
 * Returns the model checker's settings, following Zave 2012: any node may run maintenance at any time, one operation at
 * a time.
 */
export function createChordModelCheckSpec(
  scenario: ChordScenario,
  property: string | undefined,
  { timeouts, crashes }: ModelCheckBounds,
): ModelCheckSpec<ChordState, ChordMessage, ChordTimer, ChordAction> {
  // The maintenance procedures that the model checker may run. Successors and predecessors do not depend on fingers, so
  // `fixFingers` is included only when the fingers themselves are checked.
  const verbs = new Set(phasesOfMaintenanceRound(chordSettingsOf(scenario)).flat())
  if (property !== 'FingersCorrect') verbs.delete('fixFingers')
  const may = [...verbs].map((verb): ChordAction => ({ do: verb, node: 'all' }))
  const canCrash = crashes > 0 || scenario.may?.some((action) => action.do === 'crash')
  return {
    // The request counter can be ignored only if no request times out early. After such a timeout, the late reply is
    // still in flight, and a new request must not reuse its number.
    ...(timeouts === 0 && { canonicalState: withoutRequestCounter }),
    allows,
    rules: canCrash ? ['The search crashes a node only if every other node keeps a live successor.'] : [],
    may,
    settles: true,
    reduction: createChordModelCheckReduction(scenario, [...verbs]),
  }
}

/**
 * Removes the request counter from a node that has no pending requests. The model checker then treats two states as
 * equal if only this counter differs.
 */
function withoutRequestCounter(n: ChordState): ChordState {
  if (n.requests === undefined || (n.waiting ?? []).length > 0) return n
  const { requests: _requests, waiting: _waiting, ...rest } = n
  return rest
}

/**
 * Enforces the paper's assumptions: a node may crash only if every other node keeps a live successor, and identifiers
 * are not reused.
 */
function allows(action: ChordAction, world: World<ChordState>): boolean {
  const isUp = (id: DhtId) => isNodeUp(world, id) && world.state(id)?.successor !== null
  if (action.do === 'join') return world.status(action.node) === undefined
  if (action.do !== 'crash') return true
  const others = liveDhtNodes(world).filter((id) => id !== action.node && isUp(id))
  return others.every((id) =>
    successorListOf(world.state(id) as ChordState).some((entry) => entry !== action.node && isUp(entry)),
  )
}
