import { ModelChecker } from '../../src/engine/checker/modelChecker.ts'
import type { Address, Behavior, HandlerContext } from '../../src/engine/kernel/role.ts'
import { ScenarioRun } from '../../src/engine/run/run.ts'
import type { Scenario } from '../../src/engine/scenario/scenario.ts'
import type { QuorumCommand, QuorumMessage, QuorumNodeState, QuorumTimer } from '../../src/protocols/quorum/messages.ts'
import { quorumProtocol } from '../../src/protocols/quorum/protocol.ts'
import { cpu_ns, median, type Ratio } from './measure.ts'

/**
 * N = 3 and W = R = 2, with one put and two gets by three clients. The state space is so large that neither search
 * finishes.
 */
const scenario = {
  schema: 'clusterscope/1',
  lab: 'quorum',
  title: '',
  summary: '',
  seed: 1,
  network: { latency_ms: 10, loss: 0, duplication: 0 },
  config: {
    nodes: ['N1', 'N2', 'N3'],
    n: 3,
    w: 2,
    r: 2,
    placement: {},
    scheme: 'quorum',
    ackAfter: 0,
    forward_ms: 20,
    read: 'writeBack',
    sloppy: false,
    standIn_ms: 200,
    hintedHandoff: false,
    handoff_ms: 1000,
    versions: 'timestamp',
    unreachable: 'fail',
    merkleDepth: 3,
    timeout_ms: 1000,
    legs: {},
  },
  actions: [
    { do: 'put', client: 'writer', key: 'k', value: 'new' },
    { do: 'get', client: 'alice', key: 'k' },
    { do: 'get', client: 'bob', key: 'k' },
  ],
  expect: [],
} as unknown as Scenario

/** A system state, as a naive search would store it. */
interface BaselineState {
  readonly nodes: Record<string, QuorumNodeState>
  readonly messages: readonly {
    readonly from: string
    readonly to: string
    readonly message: QuorumMessage
  }[]
  readonly begun: readonly string[]
  readonly operations: number
}

/**
 * The baseline: a breadth-first search over the same handlers that copies each state in full and identifies it by its
 * JSON.
 */
function runBaselineSearch(states: number): void {
  const behaviour = quorumProtocol.behavior(scenario) as Behavior<
    QuorumNodeState,
    QuorumMessage,
    QuorumTimer,
    QuorumCommand
  >
  const run = new ScenarioRun(quorumProtocol, scenario)
  const { kernel } = run
  const nodes = Object.fromEntries(kernel.addresses.map((name) => [name, kernel.state(name) as QuorumNodeState]))
  const queue: BaselineState[] = [{ nodes, messages: [], begun: [], operations: 0 }]
  const seen = new Set<string>([JSON.stringify(queue[0])])
  const after = (
    state: BaselineState,
    self: string,
    handle: (node: QuorumNodeState, context: HandlerContext<QuorumMessage, QuorumTimer>) => void,
  ): BaselineState => {
    const next = structuredClone(state) as { -readonly [K in keyof BaselineState]: BaselineState[K] }
    const sent: BaselineState['messages'][number][] = []
    let timers = 0
    handle(next.nodes[self] as QuorumNodeState, {
      self,
      send: (to: Address, message) => sent.push({ from: self, to: String(to), message: structuredClone(message) }),
      setTimer: () => ++timers,
      cancelTimer: () => {},
      choose: () => 0,
      begin: () => ++next.operations,
      reply: () => {},
      stop: () => {},
    })
    next.messages = [...next.messages, ...sent]
    return next
  }
  for (const state of queue) {
    const nexts = state.messages.map(({ from, to, message }, i) =>
      after({ ...state, messages: state.messages.toSpliced(i, 1) }, to, (node, context) =>
        behaviour.role(to).onMessage(node, message, from, context),
      ),
    )
    for (const action of scenario.actions) {
      const client = action.client as string
      if (state.begun.includes(client)) continue
      for (const instruction of quorumProtocol.instructions(action, kernel, scenario)) {
        if (instruction.do !== 'command') continue
        const { command } = instruction
        const begun = { ...state, begun: [...state.begun, client] }
        nexts.push(after(begun, client, (node, context) => behaviour.role(client).onCommand(node, command, context)))
      }
    }
    for (const next of nexts) {
      const text = JSON.stringify(next)
      if (seen.has(text)) continue
      seen.add(text)
      queue.push(next)
      if (seen.size >= states) return
    }
  }
}

function runModelChecker(states: number): void {
  const checker = new ModelChecker({
    protocol: quorumProtocol,
    scenario,
    run: new ScenarioRun(quorumProtocol, scenario),
    property: 'Linearizable',
    bounds: { states },
  })
  checker.search()
}

/** Measures how many times faster the model checker is than the baseline search, over the same number of states. */
export function compareModelChecking(states: number, rounds = 3): Ratio {
  const pairs: { yardstick: number; subject: number }[] = []
  // The first round is a warm-up and does not count.
  for (let round = 0; round <= rounds; round++) {
    const start = cpu_ns()
    runBaselineSearch(states)
    const between = cpu_ns()
    runModelChecker(states)
    const end = cpu_ns()
    if (round > 0) pairs.push({ yardstick: between - start, subject: end - between })
  }
  return {
    yardstick_ns: median(pairs.map((pair) => pair.yardstick)) / states,
    subject_ns: median(pairs.map((pair) => pair.subject)) / states,
    ratio: median(pairs.map((pair) => pair.yardstick / pair.subject)),
  }
}
