import {
  createPropertySuite,
  createVerdictFromViolations,
  type Property,
  type PropertyVerdict,
  undecidedVerdict,
} from '../../engine/checker/property.ts'
import { worldOfSubprotocol } from '../../engine/compose/protocolPart.ts'
import type { World } from '../../engine/kernel/world.ts'
import { propertySuiteOf } from '../../engine/run/protocol.ts'
import { findByName } from '../../engine/text/collections.ts'
import type { ChordState } from '../chord/messages.ts'
import { successorListOf } from '../chord/state.ts'
import { sequentialJobResult } from '../mapreduce/properties.ts'
import { SUBPROTOCOLS_BY_NAME, type SubprotocolName } from './addresses.ts'
import {
  type CombinedSystemsLayer,
  getMapReduceClusterInStack,
  isMachineUp,
  layerConsidersMachineAlive,
  liveMachinesInRingOrder,
  machineNamesInWorld,
  underReplicatedWords,
  wordCountsWrittenToStore,
} from './layers.ts'
import { PROTOCOLS_BY_LAYER, ringIdOfMachineOrWord } from './parts.ts'

/** Returns an invariant from one system's own lab, adapted so that it checks only that system's nodes. */
function propertyOfPart(part: SubprotocolName, name: string): Property & { check(world: World): PropertyVerdict } {
  const suite = propertySuiteOf(PROTOCOLS_BY_LAYER[part], {})
  const { label, violationLabel, meaning, kind, isViolationPermanent } = findByName(suite.properties, name) as Property
  return {
    name,
    label,
    violationLabel,
    meaning,
    kind,
    ...(isViolationPermanent && { isViolationPermanent }),
    check: (world) => suite.checkProperty(worldOfSubprotocol(SUBPROTOCOLS_BY_NAME[part], world), name),
  }
}

const masterMatchesAgents = propertyOfPart('mesos', 'BooksAgree')

/** For each layer, the name of the property that holds when the layer is healthy. */
export const HEALTH_PROPERTY_NAME_BY_LAYER: Readonly<Record<CombinedSystemsLayer, string>> = {
  mapreduce: 'OutputIsDirectCount',
  mesos: 'BooksAgree',
  hdfs: 'BlocksReplicated',
  chord: 'RingClosed',
  quorum: 'ResultsStored',
}

export const combinedSystemsProperties = createPropertySuite(
  (world: World) => world,
  [
    propertyOfPart('mapreduce', 'OutputIsDirectCount'),
    {
      ...masterMatchesAgents,
      check(world) {
        const mistaken = machineNamesInWorld(world).filter(
          (name) => isMachineUp(world, name) !== layerConsidersMachineAlive(world, 'mesos', name),
        )
        return mistaken.length > 0 ? createVerdictFromViolations(mistaken) : masterMatchesAgents.check(world)
      },
    },
    propertyOfPart('mapreduce', 'BlocksReplicated'),
    {
      name: 'RingClosed',
      label: 'The Chord ring is consistent',
      kind: 'eventually',
      meaning: 'Every live Chord node has the correct predecessor and the correct successors.',
      check(world) {
        const ids = liveMachinesInRingOrder(world).map(ringIdOfMachineOrWord)
        return createVerdictFromViolations(
          ids.filter((id, i) => {
            const n = world.state(id) as ChordState
            return (
              n.predecessor !== ids.at(i - 1) ||
              successorListOf(n).some((one, k) => one !== ids[(i + 1 + k) % ids.length])
            )
          }),
        )
      },
    },
    {
      name: 'ResultsStored',
      label: 'Every count is on N replicas',
      kind: 'eventually',
      meaning:
        'The correct count of every word is stored on N machines: the machine responsible for the word, and the next N − 1 live machines on the ring.',
      check(world) {
        const put = wordCountsWrittenToStore(world)
        if (put.size === 0 && getMapReduceClusterInStack(world).client.phase !== 'done')
          return undecidedVerdict('no results yet')
        const wrong = [...sequentialJobResult(getMapReduceClusterInStack(world).client).counts].filter(
          ([word, count]) => put.get(word) !== String(count),
        )
        const missing = underReplicatedWords(world, (word, count) => count === put.get(word))
        return createVerdictFromViolations([...missing, ...wrong.map(([word]) => word)])
      },
    },
    propertyOfPart('mesos', 'NoAgentOverCapacity'),
    propertyOfPart('quorum', 'FreshReads'),
  ],
)
