import type { RunResultSnapshot } from '../../../engine/run/resultSnapshot.ts'
import { solveWordCountExercise, wordCountExerciseUrlCodec } from './wordCountExercise.ts'

export async function computeWordCountExercisePageResults(urlState: string): Promise<RunResultSnapshot> {
  const { totals, reduces } = solveWordCountExercise(wordCountExerciseUrlCodec.read(urlState))
  return { pairs: totals, words: reduces.flatMap(({ output }) => output).map(([name, count]) => ({ name, count })) }
}
