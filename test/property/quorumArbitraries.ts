import * as fc from 'fast-check'
import type { KeyedRegisterOperation } from '../../src/engine/linearizability/checkLinearizability.ts'
import { pseudocodeMutationsOf } from '../../src/engine/scenario/codeMutations.ts'
import type { Scenario, ScenarioAction } from '../../src/engine/scenario/scenario.ts'
import { narratedQuorumProtocol } from '../../src/narration/quorum/protocol.ts'
import type { QuorumConfig } from '../../src/protocols/quorum/config.ts'
import { createQuorumSettings } from '../../src/protocols/quorum/settings.ts'
import { type Document, read } from '../support/scenarios.ts'
import {
  type ActionSeed,
  actionSeed,
  type Branching,
  branching,
  intervention,
  messageFaultAction,
  network,
  pick,
  reliableNetwork,
  seed,
  targetInFlightMessages,
  twoGroups,
  withActionTimes,
} from './arbitraries.ts'

const CLIENTS = ['alice', 'bob', 'carol']
const KEYS = ['K1', 'K2']

/** The nodes, the number of replicas per key (N), and the quorum sizes (W and R). */
interface Sizes {
  readonly nodes: readonly string[]
  readonly n: number
  readonly w: number
  readonly r: number
}

const upTo = (max: number) => fc.integer({ min: 1, max })

const sizes: fc.Arbitrary<Sizes> = upTo(7).chain((count) =>
  upTo(count).chain((n) =>
    fc.record({
      nodes: fc.constant(Array.from({ length: count }, (_, i) => `N${i + 1}`)),
      n: fc.constant(n),
      w: upTo(n),
      r: upTo(n),
    }),
  ),
)

/** Options for a strict quorum system, other than W and R. */
const strictPolicies: fc.Arbitrary<Document> = fc.record({
  read: fc.constantFrom('none', 'asyncRepair', 'blockingRepair', 'writeBack'),
  versions: fc.constantFrom('timestamp', 'vectorClock'),
  merkleDepth: upTo(4),
})

/** Replication schemes without quorums: with a leader, or without any ordering of updates. */
const schemes: fc.Arbitrary<Document> = fc.record({
  scheme: fc.constantFrom('leader', 'everyone'),
  ackAfter: fc.nat({ max: 3 }),
  forward_ms: fc.nat({ max: 40 }),
})

/** Any policies: strict quorums, other replication schemes, or options that weaken the guarantees. */
const policies: fc.Arbitrary<Document> = fc.oneof(
  strictPolicies,
  schemes,
  fc
    .tuple(
      strictPolicies,
      fc.record({
        sloppy: fc.boolean(),
        standIn_ms: fc.integer({ min: 1, max: 100 }),
        hintedHandoff: fc.boolean(),
        handoff_ms: fc.integer({ min: 1, max: 100 }),
        unreachable: fc.constantFrom('refuse', 'answerLocal'),
        antiEntropy_s: fc.option(fc.constantFrom(0.1, 0.25), { nil: undefined }),
      }),
    )
    .map(([strict, { sloppy, hintedHandoff, antiEntropy_s, ...more }]) => ({
      ...strict,
      ...more,
      sloppy,
      hintedHandoff,
      ...(antiEntropy_s === undefined ? {} : { antiEntropy_s }),
    })),
)

/** Sizes with W + R > N. */
const overlapping: fc.Arbitrary<Sizes> = sizes.map((size) => ({
  ...size,
  r: Math.max(size.r, size.n - size.w + 1),
}))

/**
 * Turns seeds into actions that are valid at that point. With `allowsDiskLoss`, a node may lose its disk, which breaks
 * the guarantees of every configuration.
 */
function actionsOf(
  { nodes }: Sizes,
  drafts: readonly ActionSeed[],
  userActions: readonly (ActionSeed & { step: number })[],
  allowsDiskLoss = true,
) {
  const down = new Set<string>()
  const everyone = [...nodes, ...CLIENTS]
  const planned = drafts.map((one, i): Document | undefined => {
    const { verb, a, b, c } = one
    const up = CLIENTS.filter((client) => !down.has(client))
    if (verb < 72) {
      if (up.length === 0) return undefined
      const asking = { client: pick(up, a), key: pick(KEYS, b) }
      return verb < 36 ? { do: 'put', ...asking, value: `v${i}` } : { do: 'get', ...asking }
    }
    if (verb < 77) {
      const live = nodes.filter((name) => !down.has(name))
      return live.length === 0 ? undefined : { do: 'refuse', node: pick(live, a), count: c % 4 }
    }
    if (verb < 79) return up.length === 0 ? undefined : { do: 'clockSkew', node: pick(up, a), ms: (b % 200) - 100 }
    if (verb < 86) {
      const live = everyone.filter((name) => !down.has(name))
      const node = live.length === 0 ? undefined : pick(live, a)
      if (node === undefined) return undefined
      down.add(node)
      return { do: 'crash', node }
    }
    if (verb < 93) {
      const node = down.size === 0 ? undefined : pick([...down], b)
      if (node === undefined) return undefined
      down.delete(node)
      return { do: 'recover', node }
    }
    if (verb === 93 && nodes.length > 1) {
      const live = nodes.filter((name) => !down.has(name))
      const node = live.length === 0 ? undefined : pick(live, a)
      const others = nodes.filter((name) => name !== node)
      return node === undefined ? undefined : { do: 'antiEntropy', node, with: pick(others, b) }
    }
    if (verb === 94 && allowsDiskLoss) {
      const live = nodes.filter((name) => !down.has(name))
      return live.length === 0 ? undefined : { do: 'wipe', node: pick(live, a) }
    }
    if (verb < 95) return { do: 'partition', groups: twoGroups(everyone, b) }
    if (verb < 98) return { do: 'heal' }
    return { do: 'advance', seconds: (c % 50) / 1000 }
  })
  // Each client starts with a get, so that the scenario defines every client.
  const first = CLIENTS.map((client) => ({ do: 'get', client, key: 'K1' }))
  const interventions = userActions.map(({ verb, a, b, c, step }): Document => {
    const at = { at_step: step, ...(c % 3 === 0 ? { mark: 'by hand' } : {}) }
    const node = pick(everyone, a)
    if (verb < 60) return { ...messageFaultAction(verb % 50, b, c), ...at }
    if (verb < 70) return { do: 'crash', node, ...at }
    if (verb < 78) return { do: 'recover', node, ...at }
    if (verb < 84) return { do: 'refuse', node: pick(nodes, b), ...at }
    if (verb < 92) return { do: 'put', client: pick(['dave', ...CLIENTS], b), key: 'K1', value: `h${c}`, ...at }
    return { do: 'get', client: pick(['dave', ...CLIENTS], b), key: 'K1', ...at }
  })
  return [...first, ...withActionTimes(planned, drafts), ...interventions]
}

/** Adjusts `ackAfter` to a value that is valid for the scheme and N. */
function makeConfigConsistent(config: Document): Document {
  if (config.scheme === undefined) return config
  const { scheme, ackAfter, n } = config as { scheme: string; ackAfter: number; n: number }
  return { ...config, ackAfter: scheme === 'leader' ? Math.min(ackAfter, n - 1) : 0 }
}

function documentOf(config: Document | Sizes, all: readonly Document[]): Document {
  const { scheme } = config as Document
  const actions = scheme === undefined ? all : all.filter((action) => action.do !== 'antiEntropy')
  return {
    schema: 'clusterscope/1',
    lab: 'quorum',
    title: 'by chance',
    config: makeConfigConsistent({ ...config }),
    actions,
  }
}

/** Lets some gets choose their replicas, which must be replicas of the key. */
function withChosenReplicas(document: Document, choices: readonly ActionSeed[]): Scenario {
  const scenario = read(document)
  const { replicasOf } = placementFor(scenario)
  const actions = scenario.actions.map((action, i): ScenarioAction => {
    const choice = choices[i % Math.max(choices.length, 1)]
    const hasLeader = (scenario.config as QuorumConfig).scheme === 'leader'
    if (hasLeader || action.do !== 'get' || choice === undefined || choice.a % 2 === 0) return action
    const replicas = replicasOf(action.key as string)
    return { ...action, from: replicas.slice(0, 1 + (choice.b % replicas.length)) }
  })
  return read({ ...document, actions })
}

const placementFor = (scenario: Scenario) =>
  createQuorumSettings(scenario.config as QuorumConfig, pseudocodeMutationsOf(scenario))

const scenariosOn = (
  some: fc.Arbitrary<Sizes>,
  policies: fc.Arbitrary<Document>,
  allowsDiskLoss: boolean,
): fc.Arbitrary<Scenario> =>
  fc
    .record({
      some,
      policies,
      drafts: fc.array(actionSeed, { minLength: 1, maxLength: 14, size: 'max' }),
      byHand: fc.array(intervention, { maxLength: 6, size: 'max' }),
      network,
      seed,
      timeout_ms: fc.integer({ min: 1, max: 300 }),
      W: fc.option(fc.integer({ min: 0, max: 80 }), { nil: undefined }),
    })
    .map(({ some, policies, drafts, byHand, network, seed, timeout_ms, W }) => {
      const legs = W === undefined ? {} : { W }
      const actions = actionsOf(some, drafts, byHand, allowsDiskLoss)
      const document = documentOf({ ...some, ...policies, timeout_ms, legs }, actions)
      // Periodic anti-entropy continues while a message is delayed. With heavy-tailed latency this can take hours, so
      // limit the run.
      const end = policies.antiEntropy_s === undefined ? {} : { until_ms: 500 }
      return targetInFlightMessages(
        narratedQuorumProtocol,
        withChosenReplicas({ ...document, network, seed, ...end }, drafts),
      )
    })

/** Scenarios with any mix of loss, duplication, replica and client crashes, clock skew, lost disks and user actions. */
export const quorumScenarios = scenariosOn(sizes, policies, true)

/** Strict quorums, which reject an operation if they cannot reach a quorum. No disk is lost. */
export const strictScenarios = scenariosOn(sizes, strictPolicies, false)

/** Like `strictScenarios`, with W + R > N. */
export const overlappingScenarios = scenariosOn(overlapping, strictPolicies, false)

/** Like `overlappingScenarios`, with write-back on reads and no clock skew. */
export const writeBackScenarios = scenariosOn(
  overlapping,
  strictPolicies.map((policy) => ({ ...policy, read: 'writeBack', versions: 'timestamp' })),
  false,
).map(
  (scenario): Scenario => ({
    ...scenario,
    actions: scenario.actions.filter((action) => action.do !== 'clockSkew'),
  }),
)

/**
 * Scenarios with a leader that waits for its followers. The only fault is one permanent crash of the leader or a
 * follower.
 */
export const ledScenarios: fc.Arbitrary<Scenario> = fc
  .record({
    count: fc.integer({ min: 3, max: 5 }),
    more: fc.nat({ max: 2 }),
    drafts: fc.array(actionSeed, { minLength: 2, maxLength: 14, size: 'max' }),
    crash: fc.nat({ max: 13 }),
    seed,
  })
  .map(({ count, more, drafts, crash, seed }) => {
    const nodes = Array.from({ length: count }, (_, i) => `N${i + 1}`)
    const asking = drafts.map(({ verb, a }, i): Document => {
      const by = { client: pick(CLIENTS, a), key: 'K1' }
      return verb < 50 ? { do: 'put', ...by, value: `v${i}` } : { do: 'get', ...by }
    })
    const actions = withActionTimes(asking, drafts)
    const at = crash % actions.length
    const at_ms = actions[at]?.at_ms
    const when = at_ms === undefined ? {} : { at_ms }
    actions.splice(at, 0, { do: 'crash', node: pick(nodes, crash), ...when })
    const ackAfter = Math.min(count - 1, 1 + more)
    const config = { nodes, n: count, w: 1, r: 1, scheme: 'leader', ackAfter, timeout_ms: 500 }
    return read({ ...documentOf(config, actions), network: { latency_ms: 7, loss: 0, duplication: 0 }, seed })
  })

/** Random puts and faults, after which all nodes recover and the network heals. */
const scatteredPuts = (some: fc.Arbitrary<Sizes>) =>
  fc
    .record({
      some,
      policies: strictPolicies,
      drafts: fc.array(actionSeed, { minLength: 1, maxLength: 14, size: 'max' }),
      seed,
    })
    .map(({ some, policies, drafts, seed }) => {
      const before = actionsOf(some, drafts, []).map((action): Document => ({ ...action, at_ms: undefined }))
      const down = new Set<unknown>()
      for (const one of before) {
        if (one.do === 'crash') down.add(one.node)
        if (one.do === 'recover') down.delete(one.node)
      }
      const back = [...down].map((node) => ({ do: 'recover', node }))
      const actions = [...before, { do: 'heal' }, ...back]
      return { nodes: some.nodes, config: { ...some, ...policies, timeout_ms: 50 }, drafts, actions, seed }
    })

/**
 * Scenarios that end with anti-entropy between every pair of replicas, either sequentially or all at once with some
 * pairs repeated.
 */
export const comparedScenarios: fc.Arbitrary<Scenario> = fc
  .record({ strewn: scatteredPuts(sizes), atOnce: fc.boolean(), network: reliableNetwork })
  .map(({ strewn: { nodes, config, drafts, actions, seed }, atOnce, network }) => {
    const pairs = nodes.flatMap((a, i) => nodes.slice(i + 1).map((b) => [a, b] as const))
    const again = drafts.flatMap(({ a, c }) => {
      const [by, other] = pairs.length === 0 ? [] : pick(pairs, a)
      return by === undefined ? [] : [c % 2 === 0 ? ([by, other] as const) : ([other, by] as const)]
    })
    const compared = (atOnce ? [...pairs, ...again] : pairs).map(([node, other]) => ({
      do: 'antiEntropy',
      node,
      with: other,
      // A time in the past makes the action start immediately, concurrently with the earlier actions.
      ...(atOnce ? { at_ms: 0 } : {}),
    }))
    return read({ ...documentOf(config, [...actions, ...compared]), network, seed })
  })

/** Scenarios with very frequent periodic anti-entropy, on a network with bounded delays. */
export const periodicScenarios: fc.Arbitrary<Scenario> = fc
  .record({
    strewn: scatteredPuts(sizes.map((size) => ({ ...size, nodes: size.nodes.slice(0, Math.max(size.n, 4)) }))),
    antiEntropy_s: fc.constantFrom(0.01, 0.02, 0.1),
    latency_ms: fc.oneof(
      fc.integer({ min: 0, max: 100 }),
      fc.integer({ min: 1, max: 50 }).map((max) => ({ kind: 'uniform' as const, min: 0, max })),
    ),
  })
  .map(({ strewn: { config, actions, seed }, antiEntropy_s, latency_ms }) => {
    const network = { latency_ms, loss: 0, duplication: 0 }
    const all = [...actions, { do: 'advance', seconds: 6 }]
    return read({ ...documentOf({ ...config, antiEntropy_s }, all), network, seed })
  })

/** Sequential operations with W + R > N, without message loss or crashes. */
export const calmScenarios: fc.Arbitrary<Scenario> = fc
  .record({
    some: overlapping,
    drafts: fc.array(actionSeed, { minLength: 1, maxLength: 16, size: 'max' }),
    network: reliableNetwork,
    seed,
  })
  .map(({ some, drafts, network, seed }) => {
    const actions = drafts.map(({ verb, a, b }, i): Document => {
      const asking = { client: pick(CLIENTS, a), key: pick(KEYS, b) }
      return verb < 50 ? { do: 'put', ...asking, value: `v${i}` } : { do: 'get', ...asking }
    })
    // Use a huge timeout, because heavy-tailed latency can delay a reply for a very long time.
    return withChosenReplicas({ ...documentOf({ ...some, timeout_ms: 1e8 }, actions), network, seed }, drafts)
  })

export const quorumBranchings: fc.Arbitrary<Branching> = branching(
  quorumScenarios,
  (one, { config }) => actionsOf(config as Sizes, [], [one]).slice(CLIENTS.length) as unknown as ScenarioAction[],
)

/** Short histories of one register, with arbitrarily overlapping operations. */
export const histories: fc.Arbitrary<KeyedRegisterOperation[]> = fc.array(
  fc
    .record({
      verb: fc.nat({ max: 9 }),
      value: fc.constantFrom('a', 'b', 'c', 'd'),
      expected: fc.constantFrom('a', 'b', 'c', 'd', null),
      ok: fc.boolean(),
      call: fc.nat({ max: 12 }),
      length: fc.option(fc.nat({ max: 5 }), { nil: null, freq: 5 }),
    })
    .map(({ verb, value, expected, ok, call, length }): KeyedRegisterOperation => {
      const end = length === null ? null : call + length
      const entry = { key: 'x', call, return: end }
      if (verb < 4) return { ...entry, do: 'put', value }
      if (verb < 8) return { ...entry, do: 'get', value: expected }
      // If a compare-and-set has not returned, its outcome may be unknown or may still be given.
      const isOpen = end === null && value === 'a'
      return { ...entry, do: 'cas', expect: expected, value, ...(isOpen ? {} : { ok }) }
    }),
  { maxLength: 9 },
)
