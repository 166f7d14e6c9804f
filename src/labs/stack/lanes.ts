import { LAYERS } from '../../protocols/stack/layers.ts'
import { plainLanes } from '../../scene/plainLanes.ts'
import type { LaneSource } from '../../scene/spaceTime.ts'
import { isUnnoticed, outagesOf } from './picture/outages.ts'
import { layerOf, TITLES } from './picture/places.ts'

/** “MapReduce” is longer than the name of a lane may be. */
const LANES = { ...TITLES, mapreduce: 'Job' }

/** A lane for each layer, red for as long as that takes a dead machine for alive. */
export const layerLanes: LaneSource = {
  ...plainLanes,
  lanes: () => LAYERS.map((layer) => LANES[layer]),
  shared: {
    laneOf: (node, input) => LANES[layerOf(node, input)],
    stateAt: (recording, step, lane) =>
      LAYERS.some((layer) => LANES[layer] === lane && outagesOf(recording).some((one) => isUnnoticed(one, layer, step)))
        ? 'down'
        : 'member',
  },
}
