import { defineMilestones } from '../../engine/kernel/milestone.ts'
import { formatGroupedCount } from '../../engine/text/plural.ts'
import { DHT_RELEASED_LABELS } from './releasedLabels.ts'

/** The milestones of the actions that Chord and the other overlays share. */
export const dhtMilestones = defineMilestones(
  {
    failNodes: (count: number) => formatGroupedCount(count, 'node crashes', 'nodes crash'),
  },
  DHT_RELEASED_LABELS,
)
