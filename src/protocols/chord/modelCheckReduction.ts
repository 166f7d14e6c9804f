import { ENVIRONMENT_ACTION_VERBS } from '../../engine/checker/checkerScript.ts'
import type { StateSpaceReductionRules } from '../../engine/checker/modelCheckSpec.ts'
import type { ChordAction, ChordScenario } from './config.ts'
import type { ChordMessage, ChordState, ChordTimer } from './messages.ts'
import { chordSettingsOf } from './settings.ts'
import { emptyChordState } from './state.ts'

/** Returns the model checker's reduction rules for Chord. `maintenanceVerbs` names the maintenance actions. */
export function createChordModelCheckReduction(
  scenario: ChordScenario,
  maintenanceVerbs: readonly string[],
): StateSpaceReductionRules<ChordState, ChordMessage, ChordTimer, ChordAction> {
  const hasFingerTimer = chordSettingsOf(scenario).periods?.fixFingers !== undefined
  const areCrashesFinal = !canNodeRestart(scenario)
  // If the user has changed the pseudocode, the search keeps the scenario's maintenance actions. A counterexample can
  // then show how these actions fail.
  const isCodeChanged = (scenario.without ?? []).length > 0 || scenario.instead !== undefined
  return {
    canonicalState(n, status) {
      if (status === 'crashed' && areCrashesFinal) return withoutPointers(n)
      return hasFingerTimer ? n : withoutNextFinger(n)
    },
    hasNoEffect: (action) => !isCodeChanged && isRedundantMaintenance(action, scenario, maintenanceVerbs),
  }
}

/** Only the periodic timer of fix_fingers reads `nextFinger`. Without this timer, the field has no effect. */
function withoutNextFinger({ nextFinger: _nextFinger, ...n }: ChordState): ChordState {
  return n
}

/**
 * Reduces the state of a node that never runs again to the parts that the invariants read: its keys, and whether it had
 * a successor.
 */
function withoutPointers({ successor, keys }: ChordState): ChordState {
  return { ...emptyChordState(), successor: successor === null ? null : 0, keys }
}

/** Whether a crashed node might recover, or join again with the same identifier. */
function canNodeRestart({ actions, may = [], config }: ChordScenario): boolean {
  const isJoin = (action: ChordAction) => action.do === 'join' || action.do === 'create'
  if ([...actions, ...may].some((action) => action.do === 'recover') || may.some(isJoin)) return true
  const { nodes } = config
  const joining = actions.filter(isJoin).map(({ node }) => node)
  if ('count' in nodes) return joining.length > 0
  return new Set<unknown>([...nodes, ...joining]).size < nodes.length + joining.length
}

/**
 * Whether the model checker can drop a maintenance action from the scenario's script. The action is redundant if the
 * model checker may already run that procedure at any time. It is not redundant if a later action of another kind at
 * the same node must wait for it.
 */
function isRedundantMaintenance(
  action: ChordAction,
  { actions, may = [] }: ChordScenario,
  maintenanceVerbs: readonly string[],
): boolean {
  const isAlwaysAllowed = ({ do: verb, node }: ChordAction) =>
    typeof node === 'number' &&
    maintenanceVerbs.includes(verb) &&
    may.some((other) => other.do === verb && other.node === 'all')
  const canWait = ({ do: verb, node }: ChordAction) =>
    !ENVIRONMENT_ACTION_VERBS.includes(verb) && (typeof node !== 'number' || node === action.node)
  return isAlwaysAllowed(action) && actions.slice(actions.indexOf(action)).filter(canWait).every(isAlwaysAllowed)
}
