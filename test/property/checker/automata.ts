import { createPropertySuite } from '../../../src/engine/checker/property.ts'
import { RandomStream } from '../../../src/engine/kernel/random.ts'
import { relay, relayScenario } from '../../support/relay.ts'

// Random finite automata for testing the engine's reductions without any lab. The nodes form groups that never send to
// each other, and the properties read only the first group. So all events of another group form an ample set.

const GROUPS = [['A', 'B', 'C'], ['D', 'E'], ['F']]
const VALUES = 3
const TOKENS = 3
/** The weights of a node's reactions to an event. Each reaction causes at most one event, so the states are finite. */
const REACTIONS = ['none', 'none', 'send', 'send', 'send', 'choose', 'work', 'work', 'timeout', 'self']

const groupOf = (node) => GROUPS.find((group) => group.includes(node))

function ampleSet({ messages, timers, actions, faultsLeft }) {
  // Only the first group can crash or set timeouts. An early timeout there commutes with the other groups' events.
  for (const group of GROUPS.slice(1)) {
    if (actions.some(({ node }) => group.includes(node))) continue
    const events = [...messages, ...timers].filter((event) => group.includes(event.to ?? event.node))
    if (events.length > 0 && faultsLeft.rounds === 0) return events
  }
  return undefined
}

/** Returns a protocol and a scenario that depend only on the seed. */
export function randomAutomata(seed, { hasAmpleSets, isSymmetric = false }) {
  const random = new RandomStream(seed, 'workload')
  const any = (list) => list[random.below(list.length)]
  const randomTable = () =>
    Array.from({ length: VALUES * TOKENS }, () => ({
      value: random.below(VALUES),
      token: random.below(TOKENS),
      reaction: any(REACTIONS),
      peer: random.below(2),
    }))
  const tables = Object.fromEntries(GROUPS.flat().map((node) => [node, randomTable()]))
  if (isSymmetric) tables.C = tables.B
  const react = (state, input, ctx) => {
    const { value, token, reaction, peer } = tables[ctx.self][state.value * TOKENS + input]
    const isObserved = GROUPS[0].includes(ctx.self)
    const others = groupOf(ctx.self).filter((node) => node !== ctx.self)
    // Symmetric nodes talk only to node A, which never prefers one of them.
    const peers = isSymmetric && isObserved && ctx.self !== 'A' ? ['A'] : others
    const isRandom = reaction === 'choose' || (reaction === 'send' && isSymmetric)
    state.value = value
    if (reaction === 'work' || (reaction === 'timeout' && isObserved))
      ctx.setTimer({ category: reaction, token }, 1000, 'foreground')
    else if (reaction === 'self') ctx.send(ctx.self, { token })
    else if (reaction !== 'none' && peers.length > 0)
      ctx.send(peers[isRandom ? ctx.choose(peers.length) : peer % peers.length], { token })
  }
  const role = {
    onCommand: (state, { token }, ctx) => react(state, token, ctx),
    onTimer: (state, { token }, ctx) => react(state, token, ctx),
    onMessage(state, { token }, from, ctx) {
      if (from === ctx.self) state.value = token
      else react(state, token, ctx)
    },
  }
  const [badA, badPeer] = [1 + random.below(VALUES - 1), random.below(VALUES)]
  const check = (world) => ({
    holds: world.state('A').value !== badA || ['B', 'C'].every((node) => world.state(node).value !== badPeer),
  })
  const spec = {
    classifyTimer: ({ category }) => category,
    allows: ({ node }) => GROUPS[0].includes(node),
    reduction: { ...(hasAmpleSets && { ampleSet }), ...(isSymmetric && { symmetryClasses: [['B', 'C']] }) },
  }
  const protocol = {
    ...relay,
    suite: createPropertySuite(
      (world) => world,
      [
        { name: 'Safe', label: 'Safe', meaning: 'The bad values never occur together.', kind: 'always', check },
        { name: 'Live', label: 'Live', meaning: 'The bad values do not stay.', kind: 'eventually', check },
      ],
    ),
    behavior: () => ({ role: () => role, spawn: () => ({ value: 0 }) }),
    initialNodes: () => GROUPS.flat().map((node) => [node, { value: 0 }]),
    label: ({ token }) => `token ${token}`,
    progress: {},
    checking: { modelCheckSpec: () => spec },
  }
  const starters = ['A', isSymmetric ? 'A' : 'B', any(['D', 'E']), any(['D', 'E', 'F'])]
  const actions = starters.map((node) => ({ do: 'start', node, token: random.below(TOKENS) }))
  return { protocol, scenario: relayScenario(actions, { nodes: GROUPS.flat() }) }
}
