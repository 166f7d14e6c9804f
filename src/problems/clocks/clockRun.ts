import { ascendingBy } from '../../engine/text/collections.ts'
import { getLoadedProtocol } from '../../narration/registry.ts'
import { createProblemScenarioHeader, runScenarioAndObserveSteps } from '../observedRun.ts'

export const CLOCK_PROBLEM_NODE_NAMES: readonly string[] = ['P1', 'P2', 'P3']

/** Commands start at multiples of 10 ms and messages take 15 ms, so no message arrives when a command starts. */
const COMMAND_INTERVAL_MS = 10
const LATENCY_MS = 15

const SOURCE = `// Each node keeps a Lamport clock and a vector clock.
export default {
  nodes: ['P1', 'P2', 'P3'],
  init: () => ({ lamport: 0, vector: [0, 0, 0] }),
  commands: {
    local(state, ctx) {
      tick(state, ctx)
      ctx.say(\`\${ctx.self} counts a local event.\`)
    },
    'send to P1': (state, ctx) => send('P1', state, ctx),
    'send to P2': (state, ctx) => send('P2', state, ctx),
    'send to P3': (state, ctx) => send('P3', state, ctx),
  },
  onMessage(state, message, from, ctx) {
    state.lamport = Math.max(state.lamport, message.lamport)
    state.vector = state.vector.map((count, i) => Math.max(count, message.vector[i]))
    tick(state, ctx)
    ctx.say(\`\${ctx.self} takes the maximum of its clocks and the timestamps from \${from}, and then counts the event.\`)
  },
}

function tick(state, ctx) {
  state.lamport++
  state.vector[ctx.nodes.indexOf(ctx.self)]++
}

function send(to, state, ctx) {
  tick(state, ctx)
  ctx.send(to, { type: 'message', lamport: state.lamport, vector: state.vector })
  ctx.say(\`\${ctx.self} counts the event, and sends its timestamps to \${to}.\`)
}
`

/** A node sends a message to `to`, or has a local event if `to` is undefined. */
export interface SendOrLocalEventCommand {
  readonly node: string
  readonly to?: string
}

interface Clocks {
  readonly lamport: number
  readonly vector: readonly number[]
}

/** An event of a problem's diagram, with the timestamps that its node computed in the run. */
export interface TimestampedEvent extends Clocks {
  /**
   * The event's name, a single letter. The letters go from left to right, as in the logical time diagram of the run.
   */
  readonly name: string
  readonly node: string
  /** The event before this one at the same node. */
  readonly previous: TimestampedEvent | undefined
  /** For a receive event, the event that sent the message. */
  readonly send: TimestampedEvent | undefined
  /** The name of the step in which the event occurs, as the `at` field of a key step writes it. */
  readonly at: string
}

/** Formats a vector timestamp as the logical time diagram does: "[2,0,1]". */
export const formatVectorInBrackets = (vector: readonly number[]): string => `[${vector.join(',')}]`

/** Runs the commands. Returns the events in the order of time, and a scenario with a key step for each event. */
export function simulateLogicalClocks(commands: readonly SendOrLocalEventCommand[]): {
  events: TimestampedEvent[]
  scenario: Record<string, unknown>
} {
  const document = {
    ...createProblemScenarioHeader('custom', 'Lamport and vector timestamps', LATENCY_MS),
    config: { source: SOURCE },
    actions: commands.map(({ node, to }, i) => ({
      do: 'command',
      node,
      name: to === undefined ? 'local' : `send to ${to}`,
      at_ms: (i + 1) * COMMAND_INTERVAL_MS,
    })),
  }
  const observed: Clocks[][] = []
  const run = runScenarioAndObserveSteps(getLoadedProtocol('custom'), document, (world) =>
    observed.push(CLOCK_PROBLEM_NODE_NAMES.map((node) => structuredClone(world.state(node)) as Clocks)),
  )
  const planned = planEvents(commands)
  const events: TimestampedEvent[] = []
  for (const { node, sentAt_ms } of planned) {
    const entry = CLOCK_PROBLEM_NODE_NAMES.indexOf(node)
    const earlier = events.filter((other) => other.node === node)
    const step = observed.findIndex((clocks) => clocks[entry]?.vector[entry] === earlier.length + 1)
    events.push({
      ...(observed[step]?.[entry] as Clocks),
      name: 'abcdefghijklmnop'.charAt(events.length),
      node,
      previous: earlier.at(-1),
      send: events[planned.findIndex(({ time_ms }) => time_ms === sentAt_ms)],
      at: run.firstStepWhere((count) => count > step),
    })
  }
  return { events, scenario: { ...document, beats: events.map(toKeyStep) } }
}

/** Lists each command and each arrival of a message, in the order of time. */
function planEvents(
  commands: readonly SendOrLocalEventCommand[],
): { node: string; time_ms: number; sentAt_ms?: number }[] {
  return commands
    .flatMap(({ node, to }, i) => {
      const time_ms = (i + 1) * COMMAND_INTERVAL_MS
      const arrivals = to === undefined ? [] : [{ node: to, time_ms: time_ms + LATENCY_MS, sentAt_ms: time_ms }]
      return [{ node, time_ms }, ...arrivals]
    })
    .sort(ascendingBy('time_ms'))
}

const toKeyStep = ({ at, name, node, lamport, vector }: TimestampedEvent) => ({
  at,
  label: `Event ${name}`,
  claim: `Event ${name} at [${node}] has the *Lamport timestamp ${lamport}* and the *vector timestamp ${formatVectorInBrackets(vector)}*.`,
  check: [
    { path: `nodes.${node}.lamport`, equals: lamport },
    { path: `nodes.${node}.vector`, equals: vector },
  ],
  logical_time: { timestamps: 'vector', events: [name] },
})
