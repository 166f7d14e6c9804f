import { STACK_LAYERS } from '../../protocols/stack/layers.ts'
import { defaultLaneSource } from '../../scene/timeline/defaultLanes.ts'
import type { LaneSource } from '../../scene/timeline/spaceTimeLayout.ts'
import { STACK_LAYER_TITLES, stackLayerOfNode } from './model/layerNodes.ts'
import { isOutageUndetected, machineOutagesOf } from './model/outages.ts'

/** “MapReduce” is too long for a lane name. */
const LANES = { ...STACK_LAYER_TITLES, mapreduce: 'Job' }

/** One timeline lane per layer. A lane is red while its layer has not yet detected a machine's crash. */
export const stackLayerLanes: LaneSource = {
  ...defaultLaneSource,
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
