import type { Recording } from '../engine/record/recording.ts'

/** The input of `chooseKeyStepsAutomatically`: which steps it must or should choose as key steps, and how many. */
export interface KeyStepSelectionOptions {
  /** These steps always become key steps. The earliest of them is the first key step. */
  readonly required: readonly number[]
  /** The first candidates for further key steps. They take priority over milestones. */
  readonly preferred: readonly number[]
  /** The desired number of key steps. Preferred steps and milestones are added until this number is reached. */
  readonly target: number
  /**
   * The minimum number of key steps. If the run has too few milestones, ordinary steps are added to reach this number.
   */
  readonly minimum: number
}

/** Chooses key steps that cover each kind of milestone and are spread over the run. Returns them in order. */
export function chooseKeyStepsAutomatically(recording: Recording, plan: KeyStepSelectionOptions): number[] {
  const chosen = new Set(plan.required)
  const start = Math.min(...chosen)
  const milestones = recording.milestones.filter(({ step }) => step > start)
  const firstOfKind = new Map(milestones.toReversed().map(({ kind, step }) => [kind, step]))
  const all = milestones.map(({ step }) => step)
  const positionOf = (step: number) => recording.timelinePositionOf(step)
  const addMostDistant = (candidates: readonly number[]): boolean => {
    const positions = [...chosen].map(positionOf)
    let best = { step: start, distance: 0 }
    for (const step of candidates) {
      const position = positionOf(step)
      const distance = Math.min(...positions.map((other) => Math.abs(other - position)))
      if (step > start && distance > best.distance) best = { step, distance }
    }
    chosen.add(best.step)
    return best.distance > 0
  }
  const sorted = () => [...chosen].sort((a, b) => a - b)
  const midpoints = () =>
    sorted().map((step, i, steps) =>
      recording.stopAt(Math.round((positionOf(step) + positionOf(steps[i + 1] ?? recording.length)) / 2)),
    )
  for (const candidates of [plan.preferred, all.slice(-1), [...firstOfKind.values()], all]) {
    while (chosen.size < plan.target && addMostDistant(candidates));
  }
  while (chosen.size < plan.minimum && addMostDistant(midpoints()));
  return sorted()
}

/**
 * Returns the steps that show the effect of the action at step number `action`. These are that step, the next two
 * milestones, and the step in which the operation started by the action returns.
 */
export function stepsShowingEffectOfAction(recording: Recording, action: number): number[] {
  const milestones = recording.milestones.filter(({ step }) => step > action).slice(0, 2)
  const returned = recording.operationRecords.find(({ invokedStep }) => invokedStep === action)?.returnedStep
  return [action, ...milestones.map(({ step }) => step), returned ?? action].filter((step) => step <= recording.length)
}
