import type { Scenario } from '../../src/engine/scenario/scenario.ts'
import { type Document, publicScenario, read } from './scenarios.ts'

/** A scenario with any number of operations on a fixed set of nodes. */
export interface LongRunWorkload {
  readonly name: string
  /** The benchmark compares this number of operations with ten times as many. */
  readonly operations: number
  readonly scenario: (operations: number) => Scenario
}

const repeat = (count: number, action: (i: number) => Document) => Array.from({ length: count }, (_, i) => action(i))

const scenarioOf = (lab: string, config: unknown, actions: readonly Document[]) =>
  read({ schema: 'clusterscope/1', lab, title: 'A long run', config, actions })

/** Each put is followed by a get of the same key. There are 20 keys. */
function putOrGet(i: number, key: (index: number) => string | number = (index) => `K${index}`): Document {
  const target = { key: key((i >> 1) % 20) }
  return i % 2 === 0 ? { do: 'put', ...target, value: `v${i}` } : { do: 'get', ...target }
}

const DHT_NODES = [4, 8, 15, 20, 32, 35, 44, 58]
const dhtActions = (count: number) =>
  repeat(count, (i) => ({ ...putOrGet(i, (index) => 3 * index), from: DHT_NODES[i % DHT_NODES.length] }))

const COUNTER_PROTOCOL = `export default {
  nodes: ['A', 'B', 'C'],
  init: () => ({ count: 0 }),
  commands: { add(state, ctx) { ctx.broadcast({ type: 'set', count: ++state.count }) } },
  onMessage(state, { count }) { state.count = count },
  invariants: { NotAhead: ([a, b]) => b.count <= a.count },
}`

/** Each iteration changes the keys, so it needs a shuffle. */
const sparkLoop = (iterations: number) => `let pairs = sc.parallelize([[0, 1], [1, 1], [2, 1]])
for (let i = 0; i < ${iterations}; i++) pairs = pairs.map(([key, n]) => [key + 1, n]).reduceByKey((a, b) => a + b)
pairs.collect()`

export const LONG_RUN_WORKLOADS: readonly LongRunWorkload[] = [
  {
    name: 'Chord: puts and gets',
    operations: 500,
    scenario: (count) => scenarioOf('chord', { bits: 6, nodes: DHT_NODES, routing: 'finger' }, dhtActions(count)),
  },
  {
    name: 'Kademlia: puts and gets',
    operations: 100,
    scenario: (count) => scenarioOf('overlays', { overlay: 'kademlia', bits: 6, nodes: DHT_NODES }, dhtActions(count)),
  },
  {
    name: 'Quorums: puts and gets',
    operations: 400,
    scenario: (count) =>
      scenarioOf(
        'quorum',
        { nodes: ['N1', 'N2', 'N3', 'N4', 'N5'], n: 3, w: 2, r: 2 },
        repeat(count, (i) => ({ ...putOrGet(i), client: `c${i % 5}` })),
      ),
  },
  {
    name: 'Raft: puts and gets',
    operations: 400,
    scenario: (count) => scenarioOf('raft', { leader: 'S1' }, repeat(count, putOrGet)),
  },
  {
    name: 'Mesos: tasks',
    operations: 200,
    scenario: (count) =>
      scenarioOf(
        'mesos',
        {
          agents: { count: 4, cpus: 8, mem_gb: 16 },
          frameworks: ['Hadoop', 'Spark'].map((name) => ({
            name,
            tasks: [{ name: 'task', cpus: 1, mem_gb: 1, duration_s: 2, count: count / 2 }],
          })),
        },
        [],
      ),
  },
  {
    name: 'MapReduce: map tasks',
    operations: 50,
    scenario: (count) =>
      scenarioOf(
        'mapreduce',
        {
          input: { text: 'a rose is a rose by any name ok\n'.repeat(count) },
          workers: 4,
          reducers: 2,
          block_bytes: 32,
        },
        [{ do: 'submit' }],
      ),
  },
  {
    name: 'Spark: iterations',
    operations: 10,
    scenario: (count) => scenarioOf('spark', { program: sparkLoop(count) }, [{ do: 'submit' }]),
  },
  {
    name: 'HDFS: writes and reads',
    operations: 100,
    scenario: (count) =>
      scenarioOf(
        'mapreduce',
        { workers: 4, block_bytes: 32 },
        repeat(count, (i) => ({
          file: `f${i >> 1}`,
          ...(i % 2 === 0 ? { do: 'write', bytes: 32 } : { do: 'read', length: 32 }),
        })),
      ),
  },
  {
    name: 'Tiers: requests and updates',
    operations: 300,
    scenario: (count) =>
      scenarioOf(
        'tiers',
        { shards: 4, fanOut: 2 },
        repeat(count, (i) => ({ do: i % 2 === 0 ? 'update' : 'request', user: 'u1', key: 1 + ((i >> 1) % 4) })),
      ),
  },
  {
    // A program has at most 5 rounds, so the operations are the user's scheduling decisions.
    name: 'Threads: scheduled steps',
    operations: 6,
    scenario: (count) =>
      scenarioOf(
        'threads',
        { program: 'counter', variant: 'plain', threads: 4, rounds: 5, scheduler: 'hand' },
        repeat(count, (i) => ({ do: 'run', node: 'ABCD'[i % 4] })),
      ),
  },
  {
    name: 'Whole stack: gets',
    operations: 60,
    scenario: (count) =>
      scenarioOf('stack', publicScenario('stack-new').config, [
        { do: 'submit' },
        ...repeat(count, () => ({ do: 'get', key: 'rose' })),
      ]),
  },
  {
    name: 'Own protocol: commands',
    operations: 100,
    scenario: (count) =>
      scenarioOf(
        'custom',
        { source: COUNTER_PROTOCOL },
        repeat(count, () => ({ do: 'command', node: 'A', name: 'add' })),
      ),
  },
]
