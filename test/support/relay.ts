import { createPropertySuite, createVerdictFromViolations } from '../../src/engine/checker/property.ts'
import { createMilestoneFromActionMark } from '../../src/engine/kernel/milestone.ts'
import type { Address, TimerId } from '../../src/engine/kernel/role.ts'
import type { Protocol } from '../../src/engine/run/protocol.ts'
import type { Scenario, ScenarioAction } from '../../src/engine/scenario/scenario.ts'
import { createFactNarration } from '../../src/narration/createFactNarration.ts'
import { messageInSentence, nodeInSentence, say } from '../../src/narration/sentence.ts'

/**
 * A small protocol that uses every feature of the engine: both kinds of timers, cancellation, choices, operations,
 * leaving, and work that outlasts the script. The engine's tests use it so that they do not depend on any lab.
 */
export interface RelayState {
  readonly peers: readonly Address[]
  heard: string[]
  /** The remaining ticks of background work. */
  work: number
  /** The pending request and its timeout timer, or null if there is none. */
  waiting: { readonly operation: number; readonly timer: TimerId } | null
}

export type RelayMessage =
  | {
      readonly kind: 'word'
      readonly word: string
      readonly hops: number
      readonly trail: readonly Address[]
    }
  | { readonly kind: 'question'; readonly operation: number }
  | { readonly kind: 'answer'; readonly operation: number; readonly heard: readonly string[] }

type RelayTimer = 'alarm' | 'work' | 'timeout'

type RelayCommand =
  /** Sends a word to a peer. Each receiver forwards it to a random peer, up to `hops` times. */
  | { readonly do: 'say'; readonly to: Address; readonly word: string; readonly hops: number }
  | { readonly do: 'wait'; readonly ms: number; readonly kind: 'foreground' | 'background' }
  | { readonly do: 'work'; readonly ticks: number }
  | { readonly do: 'ask'; readonly to: Address }
  | { readonly do: 'quit' }

export type RelayProtocol = Protocol<RelayState, RelayMessage, RelayTimer, RelayCommand>

const TICK_us = 3_000
const TIMEOUT_us = 25_000

export const relay: RelayProtocol = {
  lab: 'relay',
  suite: createPropertySuite(
    (world) => world,
    [
      {
        name: 'EvenlyHeard',
        label: 'Evenly heard',
        meaning: 'Every live node has heard an even number of words.',
        kind: 'eventually',
        check: (world) =>
          createVerdictFromViolations(
            world.addresses.filter((at) => world.status(at) === 'up' && (world.state(at)?.heard.length ?? 0) % 2 === 1),
          ),
      },
    ],
  ),
  listing: () => [
    {
      name: 'hear',
      signature: 'n.hear(word)',
      lines: [{ id: 'hear.note', indent: 1, text: 'heard += word' }],
    },
  ],
  behavior: (scenario) => ({
    role: () => relayNode,
    spawn: () => ({ peers: namesOf(scenario), heard: [], work: 0, waiting: null }),
  }),
  initialNodes: (scenario) =>
    namesOf(scenario).map((name) => [name, { peers: namesOf(scenario), heard: [], work: 0, waiting: null }]),
  instructions(action, world) {
    const { do: verb, node: at, at_ms: _time, at_step: _step, mark: _mark, ...rest } = action
    const targets = at === 'all' ? world.addresses.filter((address) => world.status(address) === 'up') : [at as Address]
    return targets.map((target) => ({
      do: 'command',
      node: target,
      command: { do: verb, ...rest } as unknown as RelayCommand,
    }))
  },
  label: (message) => (message.kind === 'word' ? message.word : message.kind),
  result: (world) => ({
    heard: Object.fromEntries(world.addresses.map((at) => [at, world.state(at)?.heard])),
    answers: world.operations.map(({ result, judgement, returned_us }) => ({
      result,
      judgement,
      returned_us,
    })),
  }),
  progress: {
    hasUnfinishedWork: (world) =>
      world.addresses.some((at) => world.status(at) === 'up' && (world.state(at)?.work ?? 0) > 0),
  },
  narration: {
    facts: createFactNarration(
      {
        said: ({ word, to }) => ({ sends: say`says ${messageInSentence(word)} to ${nodeInSentence(to)}` }),
        heard: ({ word }, self) => ({
          line: 'hear.note',
          says: say`${nodeInSentence(self)} hears ${messageInSentence(word)}`,
        }),
        ticked: () => [],
      },
      { heard: ({ word }, self) => createMilestoneFromActionMark(`${self} hears ${word}`), ticked: () => 'routine' },
    ),
    milestonesOfProperty: () => ({ restored: createMilestoneFromActionMark('even again') }),
  },
  checking: {
    evaluateResult: (operation, world) => ({ heardThen: world.state(operation.node)?.heard.length ?? null }),
  },
}

const relayNode: ReturnType<ReturnType<RelayProtocol['behavior']>['role']> = {
  onCommand(state, command, ctx) {
    switch (command.do) {
      case 'say':
        ctx.send(command.to, { kind: 'word', word: command.word, hops: command.hops, trail: [ctx.self] })
        ctx.note?.({ kind: 'said', word: command.word, to: command.to })
        return
      case 'wait':
        ctx.setTimer('alarm', command.ms * 1000, command.kind)
        return
      case 'work':
        state.work = command.ticks
        if (command.ticks > 0) ctx.setTimer('work', TICK_us, 'background')
        return
      case 'ask': {
        if (state.waiting !== null) return
        const operation = ctx.begin({ ask: command.to })
        state.waiting = { operation, timer: ctx.setTimer('timeout', TIMEOUT_us, 'foreground') }
        ctx.send(command.to, { kind: 'question', operation })
        return
      }
      case 'quit':
        ctx.stop()
    }
  },

  onMessage(state, message, from, ctx) {
    switch (message.kind) {
      case 'word': {
        state.heard.push(message.word)
        ctx.note?.({ kind: 'heard', word: message.word })
        if (message.hops === 0) return
        const to = state.peers[ctx.choose(state.peers.length)] as Address
        ctx.send(to, { ...message, hops: message.hops - 1, trail: [...message.trail, ctx.self] })
        return
      }
      case 'question':
        ctx.send(from, { kind: 'answer', operation: message.operation, heard: [...state.heard] })
        return
      case 'answer':
        if (state.waiting?.operation !== message.operation) return
        ctx.cancelTimer(state.waiting.timer)
        state.waiting = null
        ctx.reply(message.operation, { heard: message.heard })
    }
  },

  onTimer(state, timer, ctx) {
    if (timer === 'alarm') state.heard.push('alarm')
    else if (timer === 'timeout') {
      if (state.waiting !== null) ctx.reply(state.waiting.operation, 'timeout')
      state.waiting = null
    } else if (--state.work > 0) ctx.setTimer('work', TICK_us, 'background')
  },

  onRecover(state, ctx) {
    state.waiting = null
    if (state.work > 0) ctx.setTimer('work', TICK_us, 'background')
  },
}

function namesOf(scenario: Scenario): Address[] {
  return [...(scenario.config as { nodes: readonly Address[] }).nodes]
}

/** Builds a relay scenario. By default, it has three nodes (A, B and C) and delays of 10 ms. */
export function relayScenario(
  actions: readonly ScenarioAction[],
  { nodes = ['A', 'B', 'C'], ...more }: Partial<Scenario> & { nodes?: readonly Address[] } = {},
): Scenario {
  return {
    schema: 'clusterscope/1',
    lab: 'relay',
    title: 'a test',
    summary: '',
    seed: 1,
    network: { latency_ms: 10, loss: 0, duplication: 0 },
    expect: [],
    ...more,
    config: { nodes },
    actions,
  }
}
