import { isPropertyViolated } from '../../src/engine/checker/property.ts'
import type { HandlerContext } from '../../src/engine/kernel/role.ts'
import type { UserOperation, World } from '../../src/engine/kernel/world.ts'
import { ScenarioRun } from '../../src/engine/run/run.ts'
import type { Scenario } from '../../src/engine/scenario/scenario.ts'
import { narratedQuorumProtocol } from '../../src/narration/quorum/protocol.ts'
import type { QuorumMessage, QuorumNodeState, QuorumTimer } from '../../src/protocols/quorum/messages.ts'

/** A system state, as a simple search stores it. */
interface BaselineState {
  readonly nodes: Record<string, QuorumNodeState>
  /** Each message in flight as the JSON of its sender, receiver and content. Sorted, because their order is irrelevant. */
  readonly messages: string[]
  readonly operations: UserOperation[]
}

type Handler = (node: QuorumNodeState, context: HandlerContext<QuorumMessage, QuorumTimer>) => void

const worldOf = ({ nodes, operations }: BaselineState, config: unknown): World<QuorumNodeState> => ({
  config,
  now_us: 0,
  addresses: Object.keys(nodes),
  state: (address) => nodes[address],
  status: () => 'up',
  operations,
  networkPartition: undefined,
  messagesInFlight: () => [],
})

/** Copies a state and runs one handler on the copy. No message is lost, so no timeout ever needs to fire. */
function runHandler(state: BaselineState, self: string, config: unknown, handle: Handler): BaselineState {
  const next = structuredClone(state)
  const { messages, operations } = next
  const logicalTime = () => operations.length + countReturned(next) + 1
  handle(next.nodes[self] as QuorumNodeState, {
    self,
    send: (to, message) => messages.push(JSON.stringify([self, to, message])),
    setTimer: () => 1,
    cancelTimer: () => {},
    choose: () => 0,
    begin: (description) =>
      operations.push({
        id: operations.length + 1,
        node: self,
        description,
        invoked_us: logicalTime(),
        returned_us: undefined,
        result: undefined,
        judgement: undefined,
      }),
    reply: (id, result) => {
      const returned = { ...(operations[id - 1] as UserOperation), returned_us: logicalTime(), result }
      const judgement = narratedQuorumProtocol.checking?.evaluateResult?.(returned, worldOf(next, config))
      operations[id - 1] = { ...returned, judgement }
    },
    stop: () => {},
  })
  messages.sort()
  return next
}

const countReturned = ({ operations }: BaselineState): number =>
  operations.filter(({ returned_us }) => returned_us !== undefined).length

/**
 * The baseline for the model checker: a breadth-first search over the same handlers that copies each state in full and
 * identifies it by its JSON. Each client may have only one action, and the property may read only the operations.
 */
export function runBaselineSearch(
  scenario: Scenario,
  propertyName: string,
  maxStates: number,
): { outcome: 'holds' | 'violated' | 'bounded'; states: number } {
  const { config, actions } = scenario
  const { suite } = narratedQuorumProtocol
  const property = suite.properties.find(({ name }) => name === propertyName)
  if (property === undefined) throw new Error(`Unknown invariant: ${propertyName}`)
  const behavior = narratedQuorumProtocol.behavior(scenario)
  const { kernel } = new ScenarioRun(narratedQuorumProtocol, scenario)
  const commands = actions
    .flatMap((action) => [...narratedQuorumProtocol.instructions(action, kernel, scenario)])
    .filter((instruction) => instruction.do === 'command')

  function* successorsOf(state: BaselineState): Generator<BaselineState> {
    for (const [i, text] of state.messages.entries()) {
      const [from, to, message] = JSON.parse(text) as [string, string, QuorumMessage]
      yield runHandler({ ...state, messages: state.messages.toSpliced(i, 1) }, to, config, (node, context) =>
        behavior.role(to).onMessage(node, message, from, context),
      )
    }
    for (const { node: client, command } of commands) {
      if (state.operations.some(({ node }) => node === client)) continue
      yield runHandler(state, String(client), config, (node, context) =>
        behavior.role(client).onCommand(node, command, context),
      )
    }
  }

  const nodes = Object.fromEntries(kernel.addresses.map((name) => [name, kernel.state(name) as QuorumNodeState]))
  let level: BaselineState[] = [{ nodes, messages: [], operations: [] }]
  const seen = new Set([JSON.stringify(level[0])])
  while (level.length > 0) {
    const nextLevel: BaselineState[] = []
    for (const state of level) {
      for (const next of successorsOf(state)) {
        const text = JSON.stringify(next)
        if (seen.has(text)) continue
        seen.add(text)
        nextLevel.push(next)
        const isViolated =
          countReturned(next) > countReturned(state) &&
          isPropertyViolated(property, suite.checkProperty(worldOf(next, config), propertyName), config)
        if (isViolated) return { outcome: 'violated', states: seen.size }
        if (seen.size >= maxStates) return { outcome: 'bounded', states: seen.size }
      }
    }
    level = nextLevel
  }
  return { outcome: 'holds', states: seen.size }
}
