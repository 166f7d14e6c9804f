import type { RunResultSnapshot } from '../../../engine/run/resultSnapshot.ts'
import { drfExerciseUrlCodec, toDrfExercise } from './drfInput.ts'
import { solveDrfExercise } from './drfRounds.ts'

export async function computeDrfExercisePageResults(urlState: string): Promise<RunResultSnapshot> {
  const { shares, free } = solveDrfExercise(toDrfExercise(drfExerciseUrlCodec.read(urlState))).final
  return {
    shares: shares.map(({ framework, allocations, dominant }) => ({ name: framework, tasks: allocations, dominant })),
    free,
  }
}
