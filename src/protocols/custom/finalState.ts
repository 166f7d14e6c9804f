import type { Address } from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import { areEqualAsJson } from '../../engine/record/difference.ts'
import { catchUserCodeError, UserCodeError } from '../../engine/scenario/userCodeError.ts'
import { loadProtocolModule, runProtocolHandler } from './runtime/protocolSandbox.ts'
import type { CustomConfig, CustomNodeState, CustomTimer } from './state.ts'

/** Whether a timer would only set itself again. Such a timer does not keep a state from being final. */
export function isCustomTimerIdle(world: World<CustomNodeState>, node: Address, timer: unknown): boolean {
  const module = loadProtocolModule((world.config as CustomConfig).source)
  const [state = {}, { kind: name }] = [world.state(node), timer as CustomTimer] as const
  const result = catchUserCodeError(() =>
    runProtocolHandler(module, { node: String(node), state, input: { handler: 'onTimer', name }, choose: () => 0 }),
  )
  if (result instanceof UserCodeError) return false
  const actions = result.effects.filter(({ kind }) => !['say', 'log', 'pseudocode'].includes(kind))
  const isUnchanged = Object.keys({ ...state, ...result.state }).every((key) =>
    areEqualAsJson(state[key], result.state[key]),
  )
  return (
    isUnchanged && actions.length > 0 && actions.every((effect) => effect.kind === 'setTimer' && effect.name === name)
  )
}
