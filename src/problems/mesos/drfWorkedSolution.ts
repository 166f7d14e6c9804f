import type { SolvedProblem } from '../definition.ts'
import { type DrfExercise, type DrfSolution, MAX_DRF_ROUNDS } from './drfRounds.ts'
import { formatDrfTaskCounts } from './drfText.ts'

export interface DrfTables {
  readonly exercise: DrfExercise
  readonly solution: DrfSolution
}

function describeResult({ rounds, final, isComplete }: DrfSolution): string {
  if (rounds.length === 0) return '*No task fits*, because each task needs more of a resource than the cluster has.'
  const counts = formatDrfTaskCounts(final)
  return isComplete ? `DRF gives ${counts}.` : `In the first ${MAX_DRF_ROUNDS} rounds, DRF gives ${counts}.`
}

export function workOutDrfSolution(exercise: DrfExercise, solution: DrfSolution): SolvedProblem['worked'] {
  const { shares, free } = solution.final
  return {
    headline: describeResult(solution),
    results: {
      shares: shares.map(({ framework, allocations, dominant }) => ({ name: framework, tasks: allocations, dominant })),
      free,
    },
    tables: { exercise, solution } satisfies DrfTables,
  }
}
