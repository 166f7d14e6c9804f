import type { Address } from '../../engine/kernel/role.ts'
import type { LabProtocol } from '../../engine/run/protocol.ts'
import { type ScenarioParseResult, validateScenario } from '../../engine/scenario/parse.ts'
import { SCENARIO_SCHEMA_VERSION, type Scenario } from '../../engine/scenario/scenario.ts'
import { chord } from '../chord/protocol.ts'
import type { Id } from '../dht/identifiers.ts'
import { idOfName } from '../dht/naming.ts'
import { mapreduce } from '../mapreduce/protocol.ts'
import { mesos } from '../mesos/protocol.ts'
import { quorum } from '../quorum/protocol.ts'
import type { StackConfig } from './config.ts'
import { HADOOP, MAPREDUCE, MESOS, PART_NAMES, type PartName, QUORUM } from './names.ts'

export const PROTOCOLS = { mapreduce, mesos, chord, quorum } as unknown as Readonly<
  Record<PartName, LabProtocol<unknown, unknown, unknown, unknown>>
>

export const BITS = 8

/** Machines get fixed ring IDs, because so few hashed IDs would cluster on one side of the ring. */
const known = new Map<string, Id>([20, 50, 80, 110, 140, 170, 200, 230].map((id, i) => [`w${i + 1}`, id]))

/** Returns the ring ID of a machine or a word. The ID of a word is its hash. */
export function ringId(name: string): Id {
  const id = known.get(name) ?? idOfName(name, BITS)
  known.set(name, id)
  return id
}

export const machinesOf = ({ machines }: StackConfig): string[] =>
  Array.from({ length: machines.count }, (_, i) => `w${i + 1}`)

/** Returns the addresses of the nodes on a machine, from the bottom layer to the top. */
export const nodesOn = (machine: string): Address[] => [
  QUORUM.toGlobal(machine),
  ringId(machine),
  MESOS.toGlobal(machine),
  MAPREDUCE.toGlobal(machine),
]

function configsOf(config: StackConfig): Record<PartName, object> {
  const {
    machines: { cpus, mem_gb },
    parts,
  } = config
  const names = machinesOf(config)
  const { datanode_timeout_s: _, ...job } = parts.mapreduce
  const period_ms = 1000 * parts.chord.stabilize_s
  return {
    mapreduce: { ...job, workers: names.length },
    mesos: {
      ...parts.mesos,
      agents: names.map((name) => ({ name, cpus, mem_gb })),
      frameworks: [...parts.mesos.frameworks, { name: HADOOP, policy: 'delay', wait_s: 2, refuse_s: 1 }],
    },
    chord: {
      bits: BITS,
      nodes: names.map(ringId),
      variant: 'paper',
      successors: Math.max(3, parts.quorum.n - 1),
      maintenance: { stabilize_ms: period_ms, checkPredecessor_ms: period_ms },
    },
    quorum: { ...parts.quorum, nodes: names },
  }
}

/** Builds a standalone scenario for one part and validates it with that lab's format. */
export function readPart(config: StackConfig, lab: PartName): ScenarioParseResult {
  return validateScenario(
    { schema: SCENARIO_SCHEMA_VERSION, lab, title: lab, config: configsOf(config)[lab], actions: [] },
    { [lab]: PROTOCOLS[lab].format },
  )
}

const read = new WeakMap<object, Readonly<Record<PartName, Scenario>>>()

/** Returns the standalone scenario of one part of an already validated stack scenario. The result has no actions. */
export function partScenario({ config, network, seed, title }: Scenario, part: PartName): Scenario {
  const own = config as StackConfig
  const all =
    read.get(own) ??
    (Object.fromEntries(
      PART_NAMES.map((name) => [name, (readPart(own, name) as { scenario: Scenario }).scenario]),
    ) as Record<PartName, Scenario>)
  read.set(own, all)
  return { ...all[part], network, seed, title }
}
