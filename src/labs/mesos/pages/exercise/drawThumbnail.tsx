import { drfExerciseUrlCodec, toDrfExercise } from '../../../../page-models/mesos/drf-exercise/drfInput.ts'
import { solveDrfExercise } from '../../../../page-models/mesos/drf-exercise/drfRounds.ts'
import { DrfAllocationBars } from './DrfAllocationBars.tsx'

export function drawDrfExerciseThumbnail(urlState: string) {
  const exercise = toDrfExercise(drfExerciseUrlCodec.read(urlState))
  return <DrfAllocationBars capacity={exercise.capacity} allocation={solveDrfExercise(exercise).final} />
}
