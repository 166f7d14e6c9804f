import { hashingExerciseUrlCodec } from '../../../page-models/chord/hashing-exercise/hashingInput.ts'
import { solveHashingExercise } from '../../../page-models/chord/hashing-exercise/solveHashing.ts'
import { solveChordExerciseInUrl } from '../../../page-models/chord/ring-exercise/pageResults.ts'
import { ExerciseRing } from './exercise/ExerciseRing.tsx'
import { HashingExerciseRing } from './hashing-exercise/HashingExerciseRing.tsx'

export function drawChordExerciseThumbnail(urlState: string) {
  const solution = solveChordExerciseInUrl(urlState)
  return solution && <ExerciseRing solution={solution} />
}

export function drawHashingExerciseThumbnail(urlState: string) {
  const exercise = hashingExerciseUrlCodec.read(urlState)
  return <HashingExerciseRing size={exercise.size} answer={solveHashingExercise(exercise)} />
}
