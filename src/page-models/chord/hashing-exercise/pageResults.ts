import type { RunResultSnapshot } from '../../../engine/run/resultSnapshot.ts'
import { hashingExerciseUrlCodec } from './hashingInput.ts'
import { solveHashingExercise } from './solveHashing.ts'

export async function computeHashingExercisePageResults(urlState: string): Promise<RunResultSnapshot> {
  const { movedOnRing, movedByModulo, rows } = solveHashingExercise(hashingExerciseUrlCodec.read(urlState))
  return {
    ring: { moved: movedOnRing.length },
    modulo: { moved: movedByModulo.length },
    keys: rows.map(({ key, after }) => ({ id: key, server: after.ringServer })),
  }
}
