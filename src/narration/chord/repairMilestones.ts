import type { MilestoneRule } from '../../engine/checker/property.ts'
import type { Milestone } from '../../engine/kernel/milestone.ts'
import type { VerdictChangeMilestones } from '../../engine/run/protocol.ts'
import type { ChordConfig } from '../../protocols/chord/config.ts'
import type { ChordCommand } from '../../protocols/chord/messages.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import {
  chordMilestones,
  JOIN_COMPLETE_MILESTONE,
  JOINED_WITH_STALE_FINGERS_MILESTONE,
  REPAIRED_WITH_STALE_FINGERS_MILESTONE,
  RING_STABILIZED_MILESTONE,
} from './milestones.ts'

/** If lookups use finger tables, the timeline calls a ring repaired only when its fingers are correct too. */
const usesFingers = (config: unknown): boolean => (config as ChordConfig).routing === 'finger'

const milestoneWhenRingIdeal: MilestoneRule = ({ config, holds, topologyChange: cause }) => {
  const isJoin = cause?.kind === 'command' && (cause.input as ChordCommand).do === 'join'
  if (usesFingers(config) && !holds('FingersCorrect'))
    return isJoin ? JOINED_WITH_STALE_FINGERS_MILESTONE : REPAIRED_WITH_STALE_FINGERS_MILESTONE
  if (isJoin) return JOIN_COMPLETE_MILESTONE
  return cause?.kind === 'crash' ? chordMilestones.ringRepaired() : RING_STABILIZED_MILESTONE
}

/**
 * Marks the step at which a successor or predecessor becomes wrong. Without this milestone, the timeline would still
 * show "Ring repaired" for a ring that has broken again.
 */
const milestoneWhenRingNotIdeal: MilestoneRule = ({ event }) =>
  event.kind === 'crash' ? chordMilestones.crash(event.node as DhtId) : chordMilestones.repairNeeded()

/** A milestone about fingers appears only if lookups use fingers and all successors and predecessors are correct. */
const ifOnlyFingersMatter =
  (milestone: Milestone): MilestoneRule =>
  ({ config, holds }) =>
    usesFingers(config) && holds('Ideal') ? milestone : undefined

export const CHORD_MILESTONES_BY_PROPERTY: Readonly<Record<string, VerdictChangeMilestones>> = {
  Ideal: { restored: milestoneWhenRingIdeal, lost: milestoneWhenRingNotIdeal },
  FingersCorrect: {
    restored: ifOnlyFingersMatter(chordMilestones.fingersRepaired()),
    lost: ifOnlyFingersMatter(chordMilestones.repairNeeded()),
  },
}
