import { SCENARIO_SCHEMA_VERSION, type ScenarioKeyStep } from '../../engine/scenario/scenario.ts'
import { nonzeroResourceKinds, type Resources, resourceAmount } from '../../protocols/mesos/resources.ts'
import {
  type DrfAllocation,
  type DrfExercise,
  type DrfRound,
  type DrfSolution,
  getDrfShareOfFramework,
  MAX_DRF_ROUNDS,
} from './drfRounds.ts'
import { explainChoiceInDrfRound, formatDrfTaskCounts } from './drfText.ts'

/** A scenario may have at most 50 key steps, and one of them is needed for the final allocation. */
export const MAX_ROUNDS_WITH_KEY_STEPS = 49
const MAX_HEADLINE_LENGTH = 200
/**
 * The duration of each task and of each offer filter. It is longer than any run of an exercise, so no task finishes and
 * no filter expires during the run.
 */
const ONE_HOUR_s = 3600

/** Returns the name of the step at which the master makes the round's offer. */
export function keyStepNameOfDrfRound({ picked, after }: DrfRound): string {
  const { allocations } = getDrfShareOfFramework(after, picked)
  return allocations === 1 ? `offer(${picked})` : `offer(${picked}) #${allocations}`
}

/** Returns a scenario file in which Mesos allocates one task per offer, with a key step for each round. */
export function createDrfScenario(
  { capacity, frameworks }: DrfExercise,
  { rounds, final, isComplete }: DrfSolution,
  title: string,
): Record<string, unknown> {
  const roundKeySteps = rounds.slice(0, MAX_ROUNDS_WITH_KEY_STEPS).map((round, index) => ({
    at: keyStepNameOfDrfRound(round),
    label: `Round ${index + 1}: ${round.picked}`,
    claim: joinIfShortEnough(
      `*Round ${index + 1}:* the master offers the free resources to [${round.picked}].`,
      explainChoiceInDrfRound(round),
    ),
    check: checksFor(round.before),
  }))
  const result = {
    at: 'end',
    label: 'Final allocation',
    claim: joinIfShortEnough('No more tasks fit.', `DRF has given ${formatDrfTaskCounts(final)}.`),
    check: checksFor(final),
  }
  return {
    schema: SCENARIO_SCHEMA_VERSION,
    lab: 'mesos',
    title,
    summary: 'One agent has all resources of the cluster. Each framework launches one task per offer.',
    config: {
      agents: [{ name: 'S1', ...capacity }],
      frameworks: frameworks.map(({ name, demand, weight }) => ({
        name,
        weight,
        tasksPerOffer: 1,
        refuse_s: ONE_HOUR_s,
        tasks: [{ ...demand, duration_s: ONE_HOUR_s, count: countTasksToQueue(demand, capacity) }],
      })),
      registration: 'together',
    },
    actions: [],
    // The master makes one offer per second. The run needs one offer per round, plus at most one declined offer per
    // framework.
    until_ms: (rounds.length + frameworks.length) * 1000 + 500,
    beats: isComplete ? [...roundKeySteps, result] : roundKeySteps,
  }
}

/** Omits the detail if many long names would make the headline longer than a scenario file allows. */
function joinIfShortEnough(sentence: string, detail: string): string {
  const whole = `${sentence} ${detail}`
  return whole.length <= MAX_HEADLINE_LENGTH ? whole : sentence
}

/** Returns one more task than the whole cluster could run, so that the framework's queue is never empty. */
function countTasksToQueue(demand: Resources, capacity: Resources): number {
  const fitting = nonzeroResourceKinds(demand).map((kind) =>
    Math.round(resourceAmount(capacity, kind) / resourceAmount(demand, kind)),
  )
  return Math.min(MAX_DRF_ROUNDS, ...fitting) + 1
}

/**
 * Returns the dominant shares that a key step expects. If the user's changes to the run lead to different shares, the
 * key step's headline is hidden, because it would be wrong.
 */
function checksFor({ shares }: DrfAllocation): ScenarioKeyStep['check'] {
  return shares.map(({ framework, dominant }) => ({ path: `shares.${framework}.dominant`, equals: dominant }))
}
