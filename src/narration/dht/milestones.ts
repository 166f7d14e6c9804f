import { formatCountWithSeparators } from '../../engine/text/plural.ts'
import type { DhtFact } from '../../protocols/dht/facts.ts'
import type { TimelineMarksByFactKind } from '../createFactNarration.ts'
import { defineMilestones } from '../defineMilestones.ts'

/** The milestones of the actions that Chord and the other overlays share. */
const dhtMilestones = defineMilestones({
  failNodes: (count: number) => formatCountWithSeparators(count, 'node crashes', 'nodes crash'),
})

export const dhtTimelineMarks: TimelineMarksByFactKind<DhtFact> = {
  crashedWithOthers: ({ count, isLast }) => (isLast ? dhtMilestones.failNodes(count) : 'routine'),
}
