import type { KernelInstruction } from '../kernel/instruction.ts'
import type { Address } from '../kernel/role.ts'
import { millisecondsToMicroseconds } from '../kernel/time.ts'
import type { NetworkPartition } from '../network/partition.ts'
import type { ScenarioAction } from '../scenario/scenario.ts'

/** Converts an action that all labs support to an instruction. Returns undefined for a lab-specific action. */
export function commonActionToInstruction(action: ScenarioAction): KernelInstruction<never> | undefined {
  switch (action.do) {
    case 'crash':
    case 'fail':
      return { do: 'crash', node: action.node as Address }
    case 'recover':
      return { do: 'recover', node: action.node as Address }
    case 'fire':
      return { do: 'fire', node: action.node as Address, timer: action.timer }
    case 'partition':
      return { do: 'partition', groups: action.groups as NetworkPartition }
    case 'heal':
    case 'steady':
      return { do: action.do }
    case 'deliver':
    case 'drop':
    case 'duplicate':
      return { do: action.do, message: action.message as number }
    case 'delay':
      return { do: 'delay', message: action.message as number, by_us: millisecondsToMicroseconds(action.ms as number) }
    default:
      return undefined
  }
}
