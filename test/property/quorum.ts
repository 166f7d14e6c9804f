import {
  checkLinearizability,
  type KeyedRegisterOperation,
} from '../../src/engine/linearizability/checkLinearizability.ts'
import { simulate } from '../../src/engine/run/simulation.ts'
import { narratedQuorumProtocol } from '../../src/narration/quorum/protocol.ts'
import type { QuorumConfig } from '../../src/protocols/quorum/config.ts'
import { demand, demandEqual, engineLaws, type Law, law } from './laws.ts'
import {
  calmScenarios,
  comparedScenarios,
  histories,
  ledScenarios,
  overlappingScenarios,
  periodicScenarios,
  quorumBranchings,
  quorumScenarios,
  strictScenarios,
  writeBackScenarios,
} from './quorumArbitraries.ts'

/** The fields of the lab's result that the laws check. */
interface Result {
  readonly operations: readonly {
    readonly do: string
    readonly client: string
    readonly value: string | null
    readonly status: string
    readonly invoked_us: number
    readonly acks: readonly string[]
    readonly answers: readonly { readonly from: string; readonly value: string | null }[]
  }[]
  readonly linearizable: { readonly verdict: boolean | null }
}

const run = (scenario: Parameters<typeof simulate>[1]) => {
  const result = simulate(narratedQuorumProtocol, scenario)
  return { ...result, ...(result as unknown as Result) }
}

export function hasSimultaneousPuts(operations: Result['operations']): boolean {
  const puts = operations.filter((operation) => operation.do === 'put')
  return new Set(puts.map(({ invoked_us }) => invoked_us)).size < puts.length
}

/** Accepts an undecided outcome, which means that the run had nothing to check. */
const notViolated = (...outcomes: readonly unknown[]) =>
  demandEqual(outcomes.includes('violated'), false, 'a violation')

/**
 * Returns whether an order of the operations respects their times, explains their results and includes every completed
 * operation.
 */
function isValidLinearization(history: readonly KeyedRegisterOperation[], order: readonly number[]): boolean {
  let value: string | null = null
  for (const [position, index] of order.entries()) {
    const one = history[index] as KeyedRegisterOperation
    const isTooLate = order
      .slice(position + 1)
      .some((later) => ((history[later] as KeyedRegisterOperation).return ?? Number.POSITIVE_INFINITY) < one.call)
    if (isTooLate) return false
    if (one.do === 'get' && one.value !== value) return false
    if (one.do === 'cas' && one.ok === false && one.expect === value) return false
    if (one.do === 'cas' && one.ok !== false && one.expect !== value) return false
    if (one.do === 'put' || (one.do === 'cas' && one.ok !== false)) value = one.value
  }
  const left = history.filter((_, index) => !order.includes(index))
  return left.every((item) => item.return === null)
}

/** The reference checker, which tries every order that respects the times. It is slow but obviously correct. */
function isLinearizable(left: readonly KeyedRegisterOperation[], value: string | null = null): boolean {
  if (left.every((item) => item.return === null)) return true
  return left.some((item) => {
    const others = left.filter((other) => other !== item)
    if (others.some((other) => (other.return ?? Number.POSITIVE_INFINITY) < item.call)) return false
    if (item.do === 'put') return isLinearizable(others, item.value)
    if (item.do === 'get') return item.value === value && isLinearizable(others, value)
    if (item.ok === false) return item.expect !== value && isLinearizable(others, value)
    return item.expect === value && isLinearizable(others, item.value)
  })
}

export const quorumLaws: readonly Law[] = [
  ...engineLaws('quorum', narratedQuorumProtocol, quorumScenarios, quorumBranchings, 60),

  law(
    'quorum: with W + R > N, no get is stale despite message loss, delay, duplication and crashes',
    250,
    overlappingScenarios,
    (scenario) => {
      const { FreshReads, SetsOverlap } = run(scenario).properties
      notViolated(FreshReads, SetsOverlap)
    },
  ),

  law(
    'quorum: a successful put stays on W replicas, and every value comes from a put',
    250,
    strictScenarios,
    (scenario) => {
      const { EveryPutOnWReplicas, NoInventedValues } = run(scenario).properties
      notViolated(EveryPutOnWReplicas, NoInventedValues)
    },
  ),

  law(
    'quorum: a successful operation has exactly the required number of replies, each from a different replica',
    150,
    quorumScenarios,
    (scenario) => {
      const { w, r, unreachable, scheme } = scenario.config as QuorumConfig
      if (scheme === 'leader') return
      for (const one of run(scenario).operations) {
        const replies = one.do === 'put' ? one.acks : one.answers.map(({ from }) => from)
        const need = one.do === 'put' ? w : r
        demand(new Set(replies).size === replies.length, () => `${one.do} counted a replica twice: ${replies.join()}`)
        const maxReplies = one.status === 'ok' || one.do === 'get' ? need : need - 1
        demand(replies.length <= maxReplies, () => `${one.do} is ${one.status} with ${replies.length} of ${need}`)
        const minReplies = one.status !== 'ok' ? 0 : unreachable === 'answerLocal' ? 1 : need
        demand(replies.length >= minReplies, () => `${one.do} is ok with ${replies.length} of ${need}`)
        const values = one.answers.map(({ value }) => value)
        const isOneOfThem = one.do === 'put' || one.status !== 'ok' || values.includes(one.value)
        demand(isOneOfThem, () => `get returned ${one.value}, which no replica answered`)
      }
    },
  ),

  law(
    'quorum: with W + R > N, write-back, accurate clocks and no simultaneous puts, every history is linearizable despite message loss, delay, partitions and crashes',
    250,
    writeBackScenarios,
    (scenario) => {
      const { operations, linearizable, properties } = run(scenario)
      // Simultaneous puts are ordered by writer, which may differ from the order in which they return.
      if (hasSimultaneousPuts(operations)) return
      demandEqual(linearizable.verdict === false, false, 'the verdict')
      notViolated(properties.Linearizable)
    },
  ),

  law(
    'quorum: a leader that waits for followers loses no acknowledged put when one replica crashes',
    250,
    ledScenarios,
    (scenario) => {
      const { linearizable, properties } = run(scenario)
      demandEqual(linearizable.verdict === false, false, 'the verdict')
      notViolated(properties.FreshReads)
    },
  ),

  law('quorum: the live verdict on the history equals the verdict in the result', 150, quorumScenarios, (scenario) => {
    const { linearizable, properties } = run(scenario)
    const outcomes = new Map([
      [true, 'holds'],
      [false, 'violated'],
      [null, 'undecided'],
    ])
    demandEqual(properties.Linearizable, outcomes.get(linearizable.verdict), 'the verdicts')
  }),

  law(
    'quorum: all replicas agree after every pair has run anti-entropy, sequentially or concurrently',
    250,
    comparedScenarios,
    (scenario) => {
      notViolated(run(scenario).properties.ReplicasAgree)
    },
  ),

  law(
    'quorum: replicas with periodic anti-entropy eventually agree, however slow the network is',
    40,
    periodicScenarios,
    (scenario) => {
      notViolated(run(scenario).properties.ReplicasAgree)
    },
  ),

  law('quorum: every operation returns unless its client crashed', 150, quorumScenarios, (scenario) => {
    const crashed = new Set(scenario.actions.filter(({ do: verb }) => verb === 'crash').map(({ node }) => node))
    if (scenario.until_ms !== undefined) return
    const pending = run(scenario).operations.filter(({ status }) => status === 'pending')
    demandEqual(
      pending.filter(({ client }) => !crashed.has(client)),
      [],
      'the pending operations and the empty list',
    )
  }),

  law('quorum: sequential operations with W + R > N are linearizable', 100, calmScenarios, (scenario) => {
    const { operations, linearizable } = run(scenario)
    demandEqual(
      operations.filter(({ status }) => status !== 'ok'),
      [],
      'the unsuccessful operations and the empty list',
    )
    // With zero network latency, a later put can have the same timestamp as an earlier put and lose to it.
    if (hasSimultaneousPuts(operations)) return
    demand(linearizable.verdict !== false, () => 'the run is not linearizable')
  }),

  law(
    'linearizability: the checker agrees with a brute-force search, and its order explains the results',
    600,
    histories,
    (history) => {
      const { verdict, witness } = checkLinearizability(history)
      demand(verdict === isLinearizable(history), () => `the checker says ${verdict}`)
      if (verdict)
        demand(
          isValidLinearization(
            history,
            witness.filter((i) => belongsInOrder(history[i])),
          ),
          () => `the witness ${witness.join()} does not explain the results`,
        )
      else
        demand(
          !isLinearizable(witness.map((i) => history[i] as KeyedRegisterOperation)),
          () => `the witness ${witness.join()} can be explained`,
        )
    },
  ),
]

/** A get that never returned is not part of a linearization. */
const belongsInOrder = (one: KeyedRegisterOperation | undefined) => one?.do !== 'get' || one.return !== null
