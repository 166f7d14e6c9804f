import type { World } from '../../engine/kernel/world.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { ValidationError } from '../../engine/scenario/validationError.ts'
import type { NodeAndKeyNames } from './hashedNames.ts'

/**
 * Returns the reasons why a user action is not possible in the current state. `overlayName` is used in the messages,
 * such as "ring".
 */
export function dhtPreconditionErrors<S>(
  action: ScenarioAction,
  world: World<S>,
  isMember: (state: S) => boolean,
  overlayName: string,
): ValidationError[] {
  const joins = action.do === 'join' || action.do === 'create'
  return (['node', 'via', 'from'] as const).flatMap((field) => {
    const found = action[field]
    if (typeof found !== 'number') return []
    const live = world.status(found) === 'up'
    const isNew = joins && field === 'node'
    // A running node may join again if it is not a member yet, because its first join request may have been lost.
    if (isNew && live && !isMember(world.state(found) as S)) return []
    const name = (action.names as NodeAndKeyNames | undefined)?.nodes?.[0]
    const subject = name === undefined ? `Node ${found}` : `“${name}” hashes to identifier ${found}. Node ${found}`
    if (isNew && live)
      return [{ path: '', text: `${subject} is already in the ${overlayName}. Choose another identifier.` }]
    if (action.do === 'recover' && live)
      return [{ path: '', text: `Node ${found} cannot recover, because it has not crashed.` }]
    if (!isNew && action.do !== 'recover' && !live)
      return [{ path: '', text: `Node ${found} is not running at this step. Choose a live node.` }]
    return []
  })
}
