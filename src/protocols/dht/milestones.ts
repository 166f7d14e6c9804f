import { defineMilestones } from '../../engine/kernel/milestone.ts'
import { formatCountWithSeparators } from '../../engine/text/plural.ts'

/** The milestones of the actions that Chord and the other overlays share. */
export const dhtMilestones = defineMilestones({
  failNodes: (count: number) => formatCountWithSeparators(count, 'node crashes', 'nodes crash'),
})
