import { createPropertySuite, VERDICT_HOLDS } from '../../src/engine/checker/property.ts'
import { Kernel } from '../../src/engine/kernel/kernel.ts'
import type { Address, ProtocolBehavior, Role } from '../../src/engine/kernel/role.ts'
import type { LatencyDistribution } from '../../src/engine/network/latency.ts'
import type { Protocol } from '../../src/engine/run/protocol.ts'
import { SCENARIO_SCHEMA_VERSION, type Scenario } from '../../src/engine/scenario/scenario.ts'
import { MAX_DELAY_us } from './baseline.ts'

/**
 * The state of a node in both models. `dice` is the state of its own random generator, which it uses to draw delays and
 * receivers.
 */
export interface BenchState {
  random: number
}

type Message = { readonly hops: number }
type Timer = 'again'
type Command = 'start'
type BenchKernel = Kernel<BenchState, Message, Timer, Command>

const nextRandom = (dice: number) => (Math.imul(dice, 1_664_525) + 1_013_904_223) | 0
const delayOf = (dice: number) => (dice >>> 8) & (MAX_DELAY_us - 1)

/** The hold model: every node has one timer, and sets it again each time it fires. */
const holdRole: Role<BenchState, Message, Timer, Command> = {
  onMessage() {},
  onTimer(state, _timer, ctx) {
    state.random = nextRandom(state.random)
    ctx.setTimer('again', delayOf(state.random), 'background')
  },
  onCommand(state, _command, ctx) {
    state.random = nextRandom(state.random)
    ctx.setTimer('again', delayOf(state.random), 'background')
  },
}

/** The message model: every node forwards each message to a pseudo-random node. */
function forwardingRole(nodes: number): Role<BenchState, Message, Timer, Command> {
  return {
    onMessage(state, message, _from, ctx) {
      state.random = nextRandom(state.random)
      ctx.send((state.random >>> 8) % nodes, { hops: message.hops + 1 })
    },
    onTimer() {},
    onCommand(state, _command, ctx) {
      state.random = nextRandom(state.random)
      ctx.send((state.random >>> 8) % nodes, { hops: 0 })
    },
  }
}

export type Model = { readonly name: 'hold' } | { readonly name: 'messages'; readonly latency_ms: LatencyDistribution }

function behaviourOf(model: Model, nodes: number): ProtocolBehavior<BenchState, Message, Timer, Command> {
  const role = model.name === 'hold' ? holdRole : forwardingRole(nodes)
  return { role: () => role, spawn: () => undefined }
}

/** Returns a function that simulates a model with `pending` pending events, through the kernel's public interface. */
export function createSimulationLoop(model: Model, pending: number): (events: number) => void {
  const latency_ms = model.name === 'messages' ? model.latency_ms : 10
  const kernel: BenchKernel = new Kernel(behaviourOf(model, pending), { latency_ms, loss: 0, duplication: 0 }, 1)
  for (let node = 0; node < pending; node++) kernel.addNode(node, { random: node })
  for (let node = 0; node < pending; node++) kernel.execute({ do: 'command', node, command: 'start' })
  return (events) => {
    for (let i = 0; i < events; i++) kernel.step()
  }
}

/** Wraps a model in a protocol, so that the Recorder can run it. */
export function benchProtocol(model: Model, nodes: number): Protocol<BenchState, Message, Timer, Command> {
  return {
    lab: 'bench',
    suite: createPropertySuite(
      () => undefined,
      [{ name: 'True', label: 'True', meaning: 'Always.', kind: 'always', check: () => VERDICT_HOLDS }],
    ),
    listing: () => [],
    behavior: () => behaviourOf(model, nodes),
    *initialNodes(): Iterable<readonly [Address, BenchState]> {
      for (let node = 0; node < nodes; node++) yield [node, { random: node }]
    },
    instructions: () =>
      Array.from({ length: nodes }, (_, node) => ({ do: 'command', node, command: 'start' as const })),
    label: () => 'message',
    result: () => ({}),
    progress: { hasUnfinishedWork: () => true },
  }
}

/** The scenario that starts every node of a model at once. */
export function benchScenario(model: Model): Scenario {
  const latency_ms = model.name === 'messages' ? model.latency_ms : 10
  return {
    schema: SCENARIO_SCHEMA_VERSION,
    lab: 'bench',
    title: model.name,
    summary: '',
    seed: 1,
    network: { latency_ms, loss: 0, duplication: 0 },
    config: {},
    actions: [{ do: 'start', at_ms: 0 }],
    expect: [],
  }
}
