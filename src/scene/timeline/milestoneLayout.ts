import { addNumbersToRepeatedMilestones } from '../../engine/record/milestoneNames.ts'
import type { RecordedMilestone } from '../../engine/record/recording.ts'
import { clamp } from '../graphics/geometry.ts'
import { type StepAxis, sliceSortedListByKeyRange, type VisibleStepRange } from './stepAxis.ts'

/** A milestone with its position on the timeline track. */
export interface PositionedTimelineMilestone {
  readonly step: number
  readonly text: string
  readonly x: number
  /** The left edge of the label, or undefined if the label does not fit. */
  readonly labelX: number | undefined
  readonly labelWidth: number
}

/** The space available for milestone labels, in pixels. */
export interface MilestoneLabelConstraints {
  readonly left: number
  readonly right: number
  /** The minimum distance between two labels. */
  readonly gap: number
  /** The minimum distance between two dots. */
  readonly dotGap: number
  /** Measures the text of a label. */
  readonly width: (text: string) => number
}

/** A label extends at least this many pixels to each side of its dot, so that it visibly belongs to the dot. */
const OVERHANG = 2

/**
 * Returns the milestones from step `first` to step `last`. Milestones with the same label get a number to tell them
 * apart. `milestones` must be ordered by step.
 */
export function milestonesInStepRange(
  milestones: readonly RecordedMilestone[],
  { first, last }: VisibleStepRange,
): readonly RecordedMilestone[] {
  return sliceSortedListByKeyRange(
    addNumbersToRepeatedMilestones(milestones),
    first,
    last,
    (milestone) => milestone.step,
  )
}

/**
 * Places each milestone on the axis as a dot with a label below it. A label is centered under its dot, unless a
 * neighboring label is in the way.
 *
 * Labels and dots that do not fit are omitted. Later labels have priority, because the last milestone usually shows the
 * outcome of the run.
 */
export function placeMilestones(
  milestones: readonly Pick<RecordedMilestone, 'step' | 'label'>[],
  axis: StepAxis,
  space: MilestoneLabelConstraints,
): PositionedTimelineMilestone[] {
  const candidates = milestones.map(({ step, label }) => toCandidate(step, label, axis.x(step), space))
  const kept = keepFitting(candidates, space.gap)
  centerLabels(kept, space.gap)
  const labelled = new Set(kept.map(({ step }) => step))
  return thinDots(candidates, labelled, space.dotGap).map(({ step, text, x, start, width }) => ({
    step,
    text,
    x,
    labelX: labelled.has(step) ? start : undefined,
    labelWidth: width,
  }))
}

/** Gives the milestone at `step` its label if it was left out, and leaves out the labels in its way instead. */
export function withLabelAtStep(
  placed: readonly PositionedTimelineMilestone[],
  step: number,
  { left, right, gap }: Pick<MilestoneLabelConstraints, 'left' | 'right' | 'gap'>,
): readonly PositionedTimelineMilestone[] {
  const current = placed.find((milestone) => milestone.step === step)
  if (current === undefined || current.labelX !== undefined || current.labelWidth > right - left) return placed
  const start = clamp(current.x - current.labelWidth / 2, left, right - current.labelWidth)
  return placed.map((milestone) => {
    if (milestone === current) return { ...milestone, labelX: start }
    const { labelX = Infinity, labelWidth } = milestone
    const isInTheWay = labelX < start + current.labelWidth + gap && labelX + labelWidth + gap > start
    return isInTheWay ? { ...milestone, labelX: undefined } : milestone
  })
}

interface Candidate {
  readonly step: number
  readonly text: string
  readonly x: number
  readonly width: number
  /** The range allowed for the left edge of the label. */
  readonly low: number
  readonly high: number
  /** The chosen left edge of the label. */
  start: number
}

function toCandidate(step: number, text: string, x: number, space: MilestoneLabelConstraints): Candidate {
  const width = space.width(text)
  const low = Math.max(space.left, x - width + Math.min(OVERHANG, width / 2))
  const high = Math.min(space.right - width, x - Math.min(OVERHANG, width / 2))
  return { step, text, x, width, low, high, start: low }
}

/**
 * Returns the labels that fit. Works from right to left and pushes each label as far right as possible, to leave the
 * most space for the remaining labels.
 */
function keepFitting(candidates: readonly Candidate[], gap: number): Candidate[] {
  const kept: Candidate[] = []
  let free = Infinity
  for (const label of candidates.toReversed()) {
    const start = Math.min(label.high, free - label.width)
    if (!(start >= label.low)) continue
    label.start = start
    free = start - gap
    kept.push(label)
  }
  return kept.reverse()
}

/** Going from left to right, centers each label under its dot as far as the previous label allows. */
function centerLabels(kept: readonly Candidate[], gap: number): void {
  let free = -Infinity
  for (const label of kept) {
    const wanted = Math.min(Math.max(label.x - label.width / 2, label.low), label.high)
    label.start = Math.min(label.start, Math.max(wanted, free))
    free = label.start + label.width + gap
  }
}

function thinDots(candidates: readonly Candidate[], labelled: ReadonlySet<number>, dotGap: number): Candidate[] {
  const kept: Candidate[] = []
  for (const dot of candidates) {
    const before = kept.at(-1)
    const isCrowded = before !== undefined && dot.x - before.x < dotGap
    if (isCrowded && !labelled.has(dot.step)) continue
    // A labeled dot replaces an unlabeled dot that is too close to it.
    if (isCrowded && !labelled.has(before.step)) kept.pop()
    kept.push(dot)
  }
  return kept
}
