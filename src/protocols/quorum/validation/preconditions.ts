import type { World } from '../../../engine/kernel/world.ts'
import type { ScenarioAction } from '../../../engine/scenario/scenario.ts'
import type { ValidationError } from '../../../engine/scenario/validationError.ts'
import type { QuorumState } from '../messages.ts'
import { getClientOfAction } from '../population.ts'

/** Returns the reasons why a manual action cannot be performed in the current state. */
export function checkQuorumPreconditions(action: ScenarioAction, world: World<QuorumState>): ValidationError[] {
  const [client] = getClientOfAction(action)
  const name = client ?? action.node
  if (name === undefined) return []
  const status = world.status(name)
  const errorWith = (text: string): ValidationError[] => [{ path: '', text }]
  // A client with a new name is created by its first action.
  if (status === undefined) return client === undefined ? errorWith(`There is no node ${name} at this step.`) : []
  if (action.do === 'antiEntropy' && world.state(action.with as string)?.role !== 'replica')
    return errorWith(`${action.with as string} is not a replica.`)
  if (action.do === 'recover')
    return status === 'crashed' ? [] : errorWith(`Node ${name} cannot recover, because it has not crashed.`)
  return status === 'up' ? [] : errorWith(`Node ${name} is down at this step.`)
}
