import { RandomStream } from '../../src/engine/kernel/random.ts'
import { ScenarioRun } from '../../src/engine/run/run.ts'
import { narratedChordProtocol } from '../../src/narration/chord/protocol.ts'
import {
  analyzeChordRing,
  type ChordRingAnalysis,
  findPrincipalNodes,
} from '../../src/protocols/chord/checks/ringSurvey.ts'
import type { ChordMessage, ChordState } from '../../src/protocols/chord/messages.ts'
import { successorListOf } from '../../src/protocols/chord/state.ts'
import type { DhtId } from '../../src/protocols/dht/identifiers.ts'
import { chordScenario } from './scenarios.ts'

/** Zave's invariant and the properties that follow from it. They must hold after every step. */
const INVARIANTS = [
  'AtLeastOneRing',
  'AtMostOneRing',
  'OrderedRing',
  'ConnectedAppendages',
  'OneLiveSuccessor',
  'SufficientPrincipals',
]

export interface RandomWalkResult {
  /** Describes the violated property and its step. Undefined if there was no violation. */
  readonly broken: string | undefined
  readonly joins: number
  readonly failures: number
}

/**
 * Runs the corrected protocol for `steps` steps of random joins, failures and maintenance, some of them concurrent.
 * Failures respect Zave's assumption.
 */
export function runCorrectedChordWalk(seed: number, steps: number): RandomWalkResult {
  const r = 2 + (seed % 2)
  const random = new RandomStream(seed, 'workload')
  const nodes = [5, 9, 17, 30, 41, 55, 70, 90]
  const run = new ScenarioRun(
    narratedChordProtocol,
    chordScenario([], {
      seed,
      network: { latency_ms: { kind: 'uniform', min: 1, max: 20 } },
      config: { bits: 7, nodes, successors: r, variant: 'corrected' },
    }),
  )
  const { kernel } = run
  const pick = <T>(items: readonly T[]): T => items[random.below(items.length)] as T
  const used = new Set<DhtId>(nodes)
  let joins = 0
  let failures = 0

  function act(view: ChordRingAnalysis): void {
    const verb = random.below(10)
    const { members } = view
    if (verb < 7) kernel.execute({ do: 'command', node: pick(members), command: { do: 'stabilize' } })
    else if (verb < 9 && members.length < 16) {
      const joining = random.below(128)
      // Reuse an identifier only if no node or message still refers to it.
      if (used.has(joining) && isRemembered(joining, view, kernel.messagesInFlight() as ChordMessage[])) return
      if (kernel.status(joining) === 'up') return
      used.add(joining)
      joins++
      if (kernel.status(joining) === 'crashed') kernel.execute({ do: 'recover', node: joining })
      kernel.execute({ do: 'command', node: joining, command: { do: 'join', via: pick(members) } })
    } else {
      const failing = pick(members)
      if (mayFail(failing, view, kernel.messagesInFlight() as ChordMessage[], r)) {
        failures++
        kernel.execute({ do: 'crash', node: failing })
      }
    }
  }

  while (kernel.steps < steps) {
    if (kernel.pending === 0 || random.below(4) === 0) act(analyzeChordRing(kernel))
    else kernel.step()
    const verdicts = narratedChordProtocol.suite.check(kernel)
    const broken = narratedChordProtocol.suite.properties.find(
      ({ name }, i) => INVARIANTS.includes(name) && verdicts[i]?.holds === false,
    )
    if (broken !== undefined) {
      return {
        broken: `${broken.name} is broken after step ${kernel.steps} of seed ${seed}`,
        joins,
        failures,
      }
    }
  }
  return { broken: undefined, joins, failures }
}

/** Returns the successor lists in messages that are in flight. Their receivers are about to depend on them. */
function listsInFlight(messages: readonly ChordMessage[]): DhtId[][] {
  return messages.flatMap((message) => {
    if (message.kind === 'predecessor' || message.kind === 'successors') return [[...(message.successors ?? [])]]
    return message.kind === 'joined' ? [[message.successor, ...(message.backups ?? [])]] : []
  })
}

function isRemembered(id: DhtId, view: ChordRingAnalysis, messages: readonly ChordMessage[]): boolean {
  const inLists = view.members.some((member) => {
    const state = view.states.get(member) as ChordState
    return state.predecessor === id || successorListOf(state).includes(id)
  })
  return inLists || messages.length > 0
}

/**
 * Checks Zave's assumption about failures: each member keeps a live node in its successor list, including any list in
 * flight to it, and r + 1 principals remain.
 */
function mayFail(id: DhtId, view: ChordRingAnalysis, messages: readonly ChordMessage[], r: number): boolean {
  const isLeft = (other: DhtId) => other !== id && view.members.includes(other)
  const lists = view.members
    .filter((member) => member !== id)
    .map((member) => successorListOf(view.states.get(member) as ChordState))
  // While a list is in flight, the receiver's future list is not known yet, so no failure is allowed.
  if (listsInFlight(messages).length > 0) return false
  if (!lists.every((list) => list.some(isLeft))) return false
  return findPrincipalNodes(view).filter((item) => item !== id).length > r
}
