import type { Address } from '../../engine/kernel/role.ts'
import type { LabProtocol } from '../../engine/run/protocol.ts'
import { type ScenarioParseResult, validateScenario } from '../../engine/scenario/parse.ts'
import { SCENARIO_SCHEMA_VERSION, type Scenario } from '../../engine/scenario/scenario.ts'
import { createArray, createRecord } from '../../engine/text/collections.ts'
import type { ChordScenario } from '../chord/config.ts'
import { chordProtocol } from '../chord/protocol.ts'
import { getOrCompute } from '../collections.ts'
import type { DhtId } from '../dht/identifiers.ts'
import { hashNameToId } from '../dht/nameHashing.ts'
import type { MapReduceScenario } from '../mapreduce/config.ts'
import { mapReduceProtocol } from '../mapreduce/protocol.ts'
import { mesosProtocol } from '../mesos/protocol.ts'
import type { MesosScenario } from '../mesos/scenario/config.ts'
import type { QuorumScenario } from '../quorum/config.ts'
import { quorumProtocol } from '../quorum/protocol.ts'
import {
  HADOOP_FRAMEWORK_NAME,
  MAPREDUCE_SUBPROTOCOL,
  MESOS_SUBPROTOCOL,
  QUORUM_SUBPROTOCOL,
  SUBPROTOCOL_NAMES,
  type SubprotocolName,
} from './addresses.ts'
import type { CombinedSystemsConfig, CombinedSystemsScenario } from './config.ts'

export const PROTOCOLS_BY_LAYER = {
  mapreduce: mapReduceProtocol,
  mesos: mesosProtocol,
  chord: chordProtocol,
  quorum: quorumProtocol,
} as unknown as Readonly<Record<SubprotocolName, LabProtocol<unknown, unknown, unknown, unknown>>>

const STACK_RING_BITS = 8

/**
 * Machines get fixed, evenly spaced ring IDs. With so few machines, hashed IDs could all fall on one side of the ring.
 */
const ringIds = new Map<string, DhtId>([20, 50, 80, 110, 140, 170, 200, 230].map((id, i) => [`w${i + 1}`, id]))

/** Returns the ring ID of a machine or a word. The ID of a word is its hash. */
export function ringIdOfMachineOrWord(name: string): DhtId {
  return getOrCompute(ringIds, name, () => hashNameToId(name, STACK_RING_BITS))
}

export const machineNamesInConfig = ({ machines }: CombinedSystemsConfig): string[] =>
  createArray(machines.count, (i) => `w${i + 1}`)

/** Returns the addresses of the nodes on a machine, from the bottom layer to the top. */
export const nodeAddressesOnMachine = (machine: string): Address[] => [
  QUORUM_SUBPROTOCOL.toGlobal(machine),
  ringIdOfMachineOrWord(machine),
  MESOS_SUBPROTOCOL.toGlobal(machine),
  MAPREDUCE_SUBPROTOCOL.toGlobal(machine),
]

function configsOf(config: CombinedSystemsConfig): Record<SubprotocolName, object> {
  const { parts } = config
  const { cpus, mem_gb } = config.machines
  const names = machineNamesInConfig(config)
  const { datanode_timeout_s: _, ...job } = parts.mapreduce
  const period_ms = 1000 * parts.chord.stabilize_s
  return {
    mapreduce: { ...job, workers: names.length },
    mesos: {
      ...parts.mesos,
      agents: names.map((name) => ({ name, cpus, mem_gb })),
      frameworks: [...parts.mesos.frameworks, { name: HADOOP_FRAMEWORK_NAME, policy: 'delay', wait_s: 2, refuse_s: 1 }],
    },
    chord: {
      bits: STACK_RING_BITS,
      nodes: names.map(ringIdOfMachineOrWord),
      variant: 'paper',
      successors: Math.max(3, parts.quorum.n - 1),
      maintenance: { stabilize_ms: period_ms, checkPredecessor_ms: period_ms },
    },
    quorum: { ...parts.quorum, nodes: names },
  }
}

/**
 * Builds a scenario that contains only one of the systems, and validates it with the format of that system's own lab.
 */
export function parseSubprotocolScenario(config: CombinedSystemsConfig, lab: SubprotocolName): ScenarioParseResult {
  return validateScenario(
    { schema: SCENARIO_SCHEMA_VERSION, lab, title: lab, config: configsOf(config)[lab], actions: [] },
    { [lab]: PROTOCOLS_BY_LAYER[lab].format },
  )
}

interface SubprotocolScenarios {
  readonly mapreduce: MapReduceScenario
  readonly mesos: MesosScenario
  readonly chord: ChordScenario
  readonly quorum: QuorumScenario
}

const partScenarioCache = new WeakMap<object, SubprotocolScenarios>()

/**
 * Returns a scenario that contains only one of the systems, without actions. The combined scenario must already be
 * validated.
 */
export function scenarioForSubprotocol<Part extends SubprotocolName>(
  { config, network, seed, title }: CombinedSystemsScenario,
  part: Part,
): SubprotocolScenarios[Part] {
  const all =
    partScenarioCache.get(config) ??
    (createRecord(
      SUBPROTOCOL_NAMES,
      (name) => (parseSubprotocolScenario(config, name) as { scenario: Scenario }).scenario,
    ) as SubprotocolScenarios)
  partScenarioCache.set(config, all)
  return { ...all[part], network, seed, title }
}
