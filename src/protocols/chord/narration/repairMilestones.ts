import type { MilestoneRule } from '../../../engine/checker/property.ts'
import type { DhtId } from '../../dht/identifiers.ts'
import type { ChordConfig } from '../config.ts'
import type { ChordCommand } from '../messages.ts'
import {
  chordMilestones,
  JOIN_COMPLETE_MILESTONE,
  JOINED_WITH_STALE_FINGERS_MILESTONE,
  ONLY_FINGERS_STALE_MILESTONE,
  RING_STABILIZED_MILESTONE,
} from './milestones.ts'

// Whether lookups use finger tables. If they do, the timeline calls a ring repaired only when its fingers are correct
// too.

const usesFingers = (config: unknown): boolean => (config as ChordConfig).routing === 'finger'

export const milestoneWhenRingIdeal: MilestoneRule = ({ config, holds, topologyChange: cause }) => {
  const isJoin = cause?.kind === 'command' && (cause.input as ChordCommand).do === 'join'
  if (usesFingers(config) && !holds('FingersCorrect'))
    return isJoin ? JOINED_WITH_STALE_FINGERS_MILESTONE : ONLY_FINGERS_STALE_MILESTONE
  if (isJoin) return JOIN_COMPLETE_MILESTONE
  return cause?.kind === 'crash' ? chordMilestones.ringRepaired() : RING_STABILIZED_MILESTONE
}

/**
 * Marks the step at which a successor or predecessor becomes wrong. Without this milestone, the timeline would still
 * show "Ring repaired" for a ring that has broken again.
 */
export const milestoneWhenRingNotIdeal: MilestoneRule = ({ event }) =>
  event.kind === 'crash' ? chordMilestones.crash(event.node as DhtId) : chordMilestones.repairNeeded()

export const milestoneWhenFingersCorrect: MilestoneRule = ({ config, holds }) =>
  usesFingers(config) && holds('Ideal') ? chordMilestones.fingersRepaired() : undefined

export const milestoneWhenFingersStale: MilestoneRule = ({ config, holds }) =>
  usesFingers(config) && holds('Ideal') ? chordMilestones.repairNeeded() : undefined
