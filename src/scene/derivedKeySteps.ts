import type { Recording } from '../engine/record/recording.ts'

/** Steps to start from, and the number of key steps to reach. */
export interface KeyStepSelectionCriteria {
  /** Always included. No key step is added before the earliest of them. */
  readonly required: readonly number[]
  /** Chosen before any milestone. */
  readonly preferred: readonly number[]
  /** Milestones are added up to this count. */
  readonly target: number
  /** If the run has too few milestones, ordinary steps are added up to this count. */
  readonly minimum: number
}

/** Chooses key steps that cover each kind of milestone and are spread over the run. Returns them in order. */
export function deriveKeySteps(recording: Recording<unknown>, plan: KeyStepSelectionCriteria): number[] {
  const chosen = new Set(plan.required)
  const start = Math.min(...chosen)
  const milestones = recording.milestones.filter(({ step }) => step > start)
  const firstOfKind = new Map(milestones.toReversed().map(({ kind, step }) => [kind, step]))
  const all = milestones.map(({ step }) => step)
  const addMostDistant = (candidates: readonly number[]): boolean => {
    const positions = [...chosen].map((step) => recording.timelinePositionOf(step))
    let best = { step: start, distance: 0 }
    for (const step of candidates) {
      const position = recording.timelinePositionOf(step)
      const distance = Math.min(...positions.map((other) => Math.abs(other - position)))
      if (step > start && distance > best.distance) best = { step, distance }
    }
    chosen.add(best.step)
    return best.distance > 0
  }
  const sorted = () => [...chosen].sort((a, b) => a - b)
  const midpoints = () =>
    sorted().map((step, i, steps) =>
      recording.stopAt(
        Math.round(
          (recording.timelinePositionOf(step) + recording.timelinePositionOf(steps[i + 1] ?? recording.length)) / 2,
        ),
      ),
    )
  for (const candidates of [plan.preferred, all.slice(-1), [...firstOfKind.values()], all]) {
    while (chosen.size < plan.target && addMostDistant(candidates));
  }
  while (chosen.size < plan.minimum && addMostDistant(midpoints()));
  return sorted()
}

/** The steps that show the effect of an action: the action, the next two milestones, and its operation's return. */
export function stepsShowingEffectOfAction(recording: Recording<unknown>, action: number): number[] {
  const milestones = recording.milestones.filter(({ step }) => step > action).slice(0, 2)
  const returned = recording.operationRecords.find(({ invokedStep }) => invokedStep === action)?.returnedStep
  return [action, ...milestones.map(({ step }) => step), returned ?? action].filter((step) => step <= recording.length)
}
