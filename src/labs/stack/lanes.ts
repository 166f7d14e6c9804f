import { STACK_LAYERS } from '../../protocols/stack/layers.ts'
import { defaultTimelineLaneProvider } from '../../scene/timeline/defaultLanes.ts'
import type { TimelineLaneProvider } from '../../scene/timeline/spaceTimeLayout.ts'
import { STACK_LAYER_TITLES, stackLayerOfNode } from './model/layerNodes.ts'
import { isOutageUndetected, machineOutagesOf } from './model/outages.ts'

/** “MapReduce” is too long for a lane name. */
const LANES = { ...STACK_LAYER_TITLES, mapreduce: 'Job' }

/** One timeline lane per layer. A lane is red while its layer has not yet detected a machine's crash. */
export const stackTimelineLanes: TimelineLaneProvider = {
  ...defaultTimelineLaneProvider,
  lanes: () => STACK_LAYERS.map((layer) => LANES[layer]),
  shared: {
    laneOf: (node, input) => LANES[stackLayerOfNode(node, input)],
    stateAt: (recording, step, lane) =>
      STACK_LAYERS.some(
        (layer) =>
          LANES[layer] === lane && machineOutagesOf(recording).some((item) => isOutageUndetected(item, layer, step)),
      )
        ? 'down'
        : 'member',
  },
}
