import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { ascendingBy, distinctItems } from '../../../engine/text/collections.ts'
import { getOwnPropertyValue } from '../../../protocols/collections.ts'
import { formatProtocolValue } from '../../../protocols/custom/formatValue.ts'
import type { ProtocolModule, ProtocolNodeState } from '../../../protocols/custom/runtime/types.ts'
import type { CustomTimer } from '../../../protocols/custom/state.ts'
import { findHandlerOfStep } from './handlerExcerpt.ts'

export interface NodeCardField {
  readonly name: string
  readonly value: string
  /** The value before the step. Defined only if the step changed the field. */
  readonly oldValue: string | undefined
  readonly isDurable: boolean
  /** Whether the node is down and the field did not survive the crash. */
  readonly isLost: boolean
}

/** The text that the figure, the State pane and the table view show for one node. */
export interface NodeCard {
  readonly node: string
  readonly isDown: boolean
  /** Whether the step ran a handler on this node. */
  readonly isActive: boolean
  /** For example "ran onTimer" or "crashed at 28 ms". Empty for an idle node. */
  readonly status: string
  readonly fields: readonly NodeCardField[]
  /** The running timers, the next to fire first. */
  readonly timers: readonly { readonly name: string; readonly remaining: string }[]
}

export const formatNodeCardTimers = (timers: NodeCard['timers']): string =>
  timers.map(({ name, remaining }) => `${name} ${remaining}`).join(', ')

export const LOST_FIELD_TEXT = 'lost in the crash'

const formatMs = (us: number): string => `${Number((us / 1000).toFixed(us < 10_000 ? 1 : 0))} ms`

/** Lists a node's fields in the order in which `init` wrote them. Fields that a handler added come last. */
export function listNodeCardFields(
  module: ProtocolModule,
  node: string,
  state: ProtocolNodeState,
  before: ProtocolNodeState = state,
  isDown = false,
): NodeCardField[] {
  const initial = module.fieldOrders[module.nodes.indexOf(node)] ?? []
  const read = (from: ProtocolNodeState, name: string) => formatProtocolValue(getOwnPropertyValue(from, name))
  return distinctItems([...initial, ...Object.keys(state), ...Object.keys(before)]).map((name) => {
    const value = read(state, name)
    const oldValue = before === state ? value : read(before, name)
    const isDurable = module.durable.includes(name)
    const isLost = isDown && !isDurable
    return { name, value, oldValue: isLost || oldValue === value ? undefined : oldValue, isDurable, isLost }
  })
}

function describeCrash({ recording, cursor }: Frame, node: string): string {
  for (let index = cursor; index > 0; index--) {
    const step = recording.step(index)
    if (step?.node === node && step.statusAfter !== step.statusBefore) return `crashed at ${formatMs(step.time_us)}`
  }
  return 'crashed'
}

export function buildNodeCards(frame: Frame<ProtocolNodeState>, module: ProtocolModule): NodeCard[] {
  const { last, timers, now_us } = frame
  return module.nodes.map((node) => {
    const step = last?.node === node ? last : undefined
    const isDown = !isNodeUp(frame, node)
    const isActive = step?.after !== undefined && !isDown
    const handler = isActive ? findHandlerOfStep(step, module)?.name : undefined
    return {
      node,
      isDown,
      isActive,
      status: isDown ? describeCrash(frame, node) : handler ? `ran ${handler}` : '',
      fields: listNodeCardFields(module, node, frame.state(node) ?? {}, step?.before, isDown),
      timers: timers
        .filter((timer) => timer.node === node)
        .toSorted(ascendingBy('dueAt_us'))
        .map(({ timer, dueAt_us }) => ({
          name: (timer as CustomTimer).kind,
          remaining: `in ${formatMs(dueAt_us - now_us)}`,
        })),
    }
  })
}
