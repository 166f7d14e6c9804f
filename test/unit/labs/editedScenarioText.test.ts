import { describe, expect, test } from 'vitest'
import { toScenarioDocument } from '../../../src/engine/scenario/scenario.ts'
import { capitalize } from '../../../src/engine/text/plural.ts'
import { withWorkerCount } from '../../../src/labs/mapreduce/jobSizes.ts'
import { withAgentCount, withFrameworkCount } from '../../../src/labs/mesos/parameters/resizeCluster.ts'
import { withOverlayConfig, withOverlayNodeCount } from '../../../src/labs/overlays/model/scenarioEdits.ts'
import { withRaftServerCount } from '../../../src/labs/raft/model/scenarioEdits.ts'
import { withMachineCount, withSubprotocolConfig } from '../../../src/labs/stack/edits.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import {
  findEditedScenarioParameters,
  producesSameRun,
  withTitleDescribingEdits,
} from '../../../src/narration/story/editDescription.ts'
import { toAgentSpecs } from '../../../src/protocols/mesos/scenario/specs.ts'
import { withQuorumConfig, withReplicaCount } from '../../../src/protocols/quorum/scenarioEdits.ts'
import { narrationBeforeFirstStep } from '../../../src/scene/caption.ts'
import { publicScenario, publicScenarioNames, read, validationErrors } from '../../support/scenarios.ts'
import { testScenarios } from '../../support/testScenarios.ts'

const upTo = (max, first = 1) => Array.from({ length: max - first + 1 }, (_, i) => i + first)
const configs = (values) => (old) => values.map((change) => ({ ...old, config: { ...old.config, ...change } }))

/**
 * For each lab, the edited scenarios that its controls can produce: every option, and the first few values of each
 * size.
 */
const CHANGES = {
  chord: (old) =>
    configs([
      { bits: old.config.bits + 1 },
      ...['lecture', 'paper', 'corrected'].map((variant) => ({
        variant,
        successors: Math.max(2, old.config.successors),
      })),
      ...['successor', 'finger'].map((routing) => ({ routing })),
      ...['recursive', 'iterative'].map((mode) => ({ mode })),
      ...upTo(4, 2).map((successors) => ({ successors, replicas: 1 })),
    ])(old),
  overlays: (old) => [
    ...[4, 32].map((count) => withOverlayNodeCount(old, count)),
    ...['can', 'pastry', 'tapestry', 'kademlia'].map((overlay) => withOverlayConfig(old, { overlay })),
    withOverlayConfig(old, { dimensions: 3, digitBits: 3, k: 3 }),
  ],
  threads: configs(upTo(5).flatMap((count) => [{ rounds: count }, { threads: count }])),
  custom: (old) =>
    [{ fifo: !old.network.fifo }, ...upTo(4).map((latency_ms) => ({ latency_ms }))].map((change) => ({
      ...old,
      network: { ...old.network, ...change },
    })),
  quorum: (old) => [
    ...upTo(7).map((n) => withReplicaCount(old, n)),
    ...(old.config.scheme === 'leader'
      ? upTo(old.config.n - 1, 0).map((ackAfter) => withQuorumConfig(old, { ackAfter }))
      : upTo(old.config.n).flatMap((size) => [withQuorumConfig(old, { w: size }), withQuorumConfig(old, { r: size })])),
    ...['timestamp', 'vectorClock'].map((versions) => withQuorumConfig(old, { versions })),
    ...['none', 'asyncRepair', 'blockingRepair', 'writeBack'].map((policy) => withQuorumConfig(old, { read: policy })),
  ],
  raft: (old) => [
    withRaftServerCount(old, old.config.servers.length + 1),
    ...configs([{ spread_ms: 50 }, { preVote: true }, { batch: 2 }, { membership: 'single' }])(old),
  ],
  stack: (old) => [
    ...upTo(8, 5).map((count) => withMachineCount(old, count)),
    withSubprotocolConfig(old, 'quorum', { n: 1 }),
    withSubprotocolConfig(old, 'mapreduce', { replication: 2 }),
  ],
  spark: configs(upTo(8).map((executors) => ({ executors }))),
  tiers: configs([
    { shards: 200 },
    { fanOut: 2 },
    { replicas: 3 },
    { cacheSize: 5 },
    { skew: 3 },
    { slow: 0 },
    { hedge_ms: 20 },
    { warm: false },
    { updates: 'background' },
  ]),
  mesos: (old) => [
    ...upTo(5).map((count) => ({ ...old, config: withAgentCount(old.config, count) })),
    ...upTo(4).map((count) => ({ ...old, config: withFrameworkCount(old.config, count) })),
    ...configs([
      ...['drf', 'fair', 'sum', 'priority'].map((allocator) => ({ allocator })),
      ...upTo(3).map((allocation_interval_s) => ({ allocation_interval_s })),
    ])(old),
  ],
  mapreduce: (old) => [
    ...upTo(8, 4).map((count) => ({ ...old, config: withWorkerCount(old.config, count) })),
    ...configs([
      ...upTo(4).map((reducers) => ({ reducers })),
      ...[true, false].flatMap((on) => [{ combiner: on }, { speculative: on }]),
      ...['hash', 'text', 'firstLetter'].map((partitioner) => ({ partitioner })),
    ])(old),
  ],
}

/** Maps each parameter name to the value that the parameter's text must contain. */
const VALUES = {
  N: ({ config }) => (config.parts?.quorum ?? config).n,
  W: ({ config }) => (config.parts?.quorum ?? config).w,
  R: ({ config }) => (config.parts?.quorum ?? config).r,
  F: ({ config: { n, ackAfter } }) => Math.min(ackAfter, n - 1),
  bits: ({ config }) => config.bits,
  seed: ({ seed }) => seed,
  successors: ({ config }) => config.successors,
  agents: ({ config }) => toAgentSpecs(config.agents).length,
  frameworks: ({ config }) => config.frameworks.length,
  executors: ({ config }) => config.executors,
  reducers: ({ config }) => config.reducers,
  threads: ({ config }) => config.threads,
  workers: ({ config }) => config.workers.length ?? config.workers,
}

const settings = ({ seed, network, config }) => JSON.stringify([seed, network, config])

describe('the title and summary of a built-in scenario after any edit', () => {
  testScenarios(publicScenarioNames, '%s', (name) => {
    const original = publicScenario(name)
    const protocol = getLoadedProtocol(original.lab)
    const seeds = [{ ...original, seed: original.seed + 1 }]
    const changed = [...CHANGES[original.lab](original), ...seeds].filter(
      (item) => validationErrors(toScenarioDocument(item)).length === 0,
    )
    expect(changed.length).toBeGreaterThan(5)
    let checkedValues = 0
    for (const one of changed) {
      const edited = { ...read(toScenarioDocument(one)), files: original.files }
      const isSame = settings(edited) === settings(original)
      expect(producesSameRun(edited, original)).toBe(isSame)
      if (isSame) continue
      const described = withTitleDescribingEdits(protocol, edited, original)
      const changes = findEditedScenarioParameters(protocol, edited, original)
      expect(changes).not.toEqual([])
      expect(described.title).toContain(original.title)
      for (const { name: parameter, now } of changes) {
        expect(described.summary).toContain(now)
        // A title with many changes gives their count instead.
        if (changes.length === 1) expect([now, capitalize(now)]).toContain(described.title.slice(0, now.length))
        if (!(parameter in VALUES)) continue
        expect(Number(/\d+/.exec(now)?.[0]), parameter).toBe(VALUES[parameter](edited))
        checkedValues++
      }
      const opening = narrationBeforeFirstStep(described)
      for (const sentence of original.summary.split(/(?<=[.!?])\s+/)) expect(opening).not.toContain(sentence)
      expect(validationErrors(toScenarioDocument(described))).toEqual([])
    }
    expect(checkedValues).toBeGreaterThan(0)
  })
})

test('the summary lists changed values first, then disabled lines', () => {
  const original = publicScenario('chord-join-50')
  const edited = { ...original, seed: 77, without: ['stabilize.notify'] }
  const { title, summary } = withTitleDescribingEdits(getLoadedProtocol('chord'), edited, original)
  expect(summary).toMatch(/77.*succ\.notify\(n\)/)
  expect([title, summary]).toMatchInlineSnapshot(`
    [
      "Seed 77 and without “succ.notify(n)” in “Node 50 joins the ring”",
      "This is “Node 50 joins the ring”, but with seed 77 instead of 1, and without “succ.notify(n)”.",
    ]
  `)
})
