import type { World } from '../../engine/kernel/world.ts'
import type { BlockedWorkExplanation } from '../../engine/run/protocol.ts'
import { formatJobFailure, type JobFailure } from '../../protocols/mapreduce/text/failures.ts'
import {
  COMBINED_SYSTEMS_LAYERS,
  getMapReduceClusterInStack,
  isMachineUp,
  machineNamesInWorld,
} from '../../protocols/stack/layers.ts'
import { combinedSystemsProperties, HEALTH_PROPERTY_NAME_BY_LAYER } from '../../protocols/stack/properties.ts'
import { say } from '../sentence.ts'

export function findStuckWorkInLayers(world: World): BlockedWorkExplanation[] {
  const { phase, why } = getMapReduceClusterInStack(world).client
  if (phase === 'idle') return []
  if (phase === 'failed') return [{ says: say`The job has failed: ${formatJobFailure(why as JobFailure)}` }]
  const broken = COMBINED_SYSTEMS_LAYERS.find(
    (layer) => !combinedSystemsProperties.checkProperty(world, HEALTH_PROPERTY_NAME_BY_LAYER[layer]).holds,
  )
  const label = combinedSystemsProperties.properties.find(
    ({ name }) => broken && name === HEALTH_PROPERTY_NAME_BY_LAYER[broken],
  )?.label
  if (label === undefined) return []
  const down = machineNamesInWorld(world).filter((name) => !isMachineUp(world, name))
  if (down.length === 0)
    return [
      {
        says: say`The invariant “${label}” does not hold yet`,
        remedy: { label: 'Wait 60 s', actions: [{ do: 'advance', seconds: 60 }] },
      },
    ]
  const actions = [...down.map((node) => ({ do: 'recover', node })), { do: 'advance', seconds: 15 }]
  return [
    {
      says: say`“${label}” does not hold while ${down.join(', ')} ${down.length === 1 ? 'is' : 'are'} down`,
      remedy: { label: 'Recover all machines', actions },
    },
  ]
}
