import type { World } from '../../engine/kernel/world.ts'
import { isNodeUp } from '../../engine/kernel/world.ts'
import type { ValidationError } from '../../engine/scenario/createExpectedGotError.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { fieldsOf } from '../../engine/text/fields.ts'
import { readSavedNodeOrKeyNames } from './hashedNames.ts'

const MAINTENANCE = new Set(['stabilize', 'reconcile', 'update', 'fixFingers', 'checkPredecessor', 'repair'])

/**
 * Returns the checks that decide whether an action can run in the current state of a distributed hash table.
 *
 * @param overlayName The word for the whole system in the error messages, such as "ring".
 */
export function createDhtPreconditionChecks<S>(isMember: (state: S) => boolean, overlayName: string) {
  /** Returns the reason why the node in one field of a user's action cannot take part in that action. */
  function findObstacle(action: ScenarioAction, field: string, world: World<S>): string | undefined {
    const id = fieldsOf(action)[field]
    if (typeof id !== 'number') return undefined
    const isLive = isNodeUp(world, id)
    if (action.do === 'recover') return isLive ? `Node ${id} cannot recover, because it has not crashed.` : undefined
    const isNew = (action.do === 'join' || action.do === 'create') && field === 'node'
    if (!isNew) return isLive ? undefined : `Node ${id} is not running at this step. Choose a live node.`
    // A running node may join again if it is not a member yet, because its first join request may have been lost.
    if (!isLive || !isMember(world.state(id) as S)) return undefined
    const [name] = readSavedNodeOrKeyNames(fieldsOf(action), 'nodes')
    const subject = name === undefined ? `Node ${id}` : `“${name}” hashes to identifier ${id}. Node ${id}`
    return `${subject} is already in the ${overlayName}. Choose another identifier.`
  }

  return {
    checkPreconditions: (action: ScenarioAction, world: World<S>): ValidationError[] =>
      ['node', 'via', 'from']
        .flatMap((field) => findObstacle(action, field, world) ?? [])
        .map((text) => ({ path: '', text })),

    /** Skips maintenance on a node that has not joined, because such a node has no routing state to maintain. */
    skipsAction(action: ScenarioAction, world: World<S>): true | undefined {
      const state = MAINTENANCE.has(action.do) && action.node !== undefined ? world.state(action.node) : undefined
      return state !== undefined && !isMember(state) ? true : undefined
    },
  }
}
