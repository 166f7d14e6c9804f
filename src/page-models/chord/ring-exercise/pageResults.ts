import type { RunResultSnapshot } from '../../../engine/run/resultSnapshot.ts'
import { idsOfItems } from '../../../engine/text/collections.ts'
import { chordExerciseUrlCodec, fillChordFormWithExamples, toChordExercise } from './exerciseForm.ts'
import { type ChordExerciseSolution, solveChordExercise } from './solveExercise.ts'

/** Returns undefined if the fields of the exercise conflict. */
export function solveChordExerciseInUrl(urlState: string): ChordExerciseSolution | undefined {
  const exercise = toChordExercise(fillChordFormWithExamples(chordExerciseUrlCodec.read(urlState)))
  return exercise && solveChordExercise(exercise)
}

export async function computeChordExercisePageResults(urlState: string): Promise<RunResultSnapshot> {
  const solution = solveChordExerciseInUrl(urlState)
  if (solution === undefined) return {}
  const { answer, rows } = solution
  const nodes = rows.map(({ id, fingers, keys }) => ({ id, fingers: fingers.map(({ node }) => node), keys }))
  if (answer.kind === 'lookup') return { owner: answer.owner, hops: answer.hops.length, nodes }
  const { movedKeys, oldOwner, newOwner, changedRows } = answer
  return { movedKeys, oldOwner, newOwner, changedTables: idsOfItems(changedRows), nodes }
}
