import { STACK_LAYERS } from '../../protocols/stack/layers.ts'
import { defaultLaneSource } from '../../scene/plainLanes.ts'
import type { LaneSource } from '../../scene/spaceTime.ts'
import { isUnnoticed, outagesOf } from './picture/outages.ts'
import { layerOf, TITLES } from './picture/places.ts'

/** “MapReduce” is too long for a lane name. */
const LANES = { ...TITLES, mapreduce: 'Job' }

/** One timeline lane per layer. A lane is red while its layer has not yet detected a machine's crash. */
export const layerLanes: LaneSource = {
  ...defaultLaneSource,
  lanes: () => STACK_LAYERS.map((layer) => LANES[layer]),
  shared: {
    laneOf: (node, input) => LANES[layerOf(node, input)],
    stateAt: (recording, step, lane) =>
      STACK_LAYERS.some(
        (layer) => LANES[layer] === lane && outagesOf(recording).some((one) => isUnnoticed(one, layer, step)),
      )
        ? 'down'
        : 'member',
  },
}
