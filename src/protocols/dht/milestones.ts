import { defineMilestones } from '../../engine/kernel/milestone.ts'
import { RELEASED_LABELS } from './releasedLabels.ts'

/** The milestones of the actions that Chord and the other overlays share. */
export const milestones = defineMilestones(
  {
    failNodes: (count: number) => `${count.toLocaleString('en')} ${count === 1 ? 'node crashes' : 'nodes crash'}`,
  },
  RELEASED_LABELS,
)
