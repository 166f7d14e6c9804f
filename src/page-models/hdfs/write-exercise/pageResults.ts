import type { RunResultSnapshot } from '../../../engine/run/resultSnapshot.ts'
import { BYTES_PER_MB } from '../../../engine/text/binarySize.ts'
import { createDatanodesInRacks, placeHdfsFile } from './fileWrite.ts'
import { type HdfsExerciseSettings, hdfsExerciseUrlCodec } from './settings.ts'

export function solveHdfsExercise(settings: HdfsExerciseSettings) {
  const write = { ...settings, datanodes: createDatanodesInRacks(settings.racks, settings.datanodesPerRack) }
  return { write, placement: placeHdfsFile(write) }
}

export async function computeHdfsExercisePageResults(urlState: string): Promise<RunResultSnapshot> {
  const { placement } = solveHdfsExercise(hdfsExerciseUrlCodec.read(urlState))
  return {
    blockCount: placement.blockCount,
    lastBlock_mb: placement.lastBlockBytes / BYTES_PER_MB,
    storage_mb: placement.storedBytes / BYTES_PER_MB,
    replicasPerBlock: placement.replicasPerBlock,
  }
}
