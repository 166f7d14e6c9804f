import type { RunResultSnapshot } from '../../../engine/run/resultSnapshot.ts'
import { createArray, maxOverItems } from '../../../engine/text/collections.ts'
import { createUrlCodecFromFields, urlChoiceField } from '../../../engine/text/urlCodec.ts'
import { createDatanodesInRacks } from '../../../problems/hdfs/fileWrite.ts'
import { simulateSmallHadoopRun } from '../simulateSmallRun.ts'

export const HDFS_BLOCK_MB = 64
/** The largest record that GFS allows: a quarter of a block. */
export const APPENDED_RECORD_MB = 16
export const HDFS_FILE_SIZE_CHOICES_MB = [40, 64, 100, 170, 200] as const
export const APPENDED_RECORD_COUNT_CHOICES = [0, 1, 2, 3] as const

const FILE = 'file'
const DATANODES = createDatanodesInRacks(3, 2)

interface StoredFileSettings {
  readonly size_mb: number
  /** The number of records that are appended after the file is written. */
  readonly records: number
}

export const hdfsFilePageUrlCodec = createUrlCodecFromFields<StoredFileSettings>({
  size_mb: urlChoiceField<number>(HDFS_FILE_SIZE_CHOICES_MB, 170),
  records: urlChoiceField<number>(APPENDED_RECORD_COUNT_CHOICES, 0),
})

export interface SimulatedHdfsFile {
  readonly blocks: readonly { readonly size_mb: number; readonly replicas: readonly string[] }[]
  /** The position of each appended record in the file. */
  readonly recordOffsets_mb: readonly number[]
  readonly datanodes: typeof DATANODES
}

/**
 * Writes a file and appends to it in the HDFS simulation. One simulated byte represents 1 MB, because the simulation
 * cannot append a real record of 16 MB.
 */
export function simulateHdfsFileWrite({ size_mb, records }: StoredFileSettings): SimulatedHdfsFile {
  const appends = createArray(records, () => ({ do: 'append', file: FILE, bytes: APPENDED_RECORD_MB }))
  const { cluster, operations } = simulateSmallHadoopRun({ block_bytes: HDFS_BLOCK_MB, workers: DATANODES }, [
    { do: 'write', file: FILE, bytes: size_mb },
    ...appends,
  ])
  return {
    // The namenode is not told when an append makes a block longer, so the sizes come from the disks.
    blocks: (cluster.namenode.files[FILE] ?? []).map(({ id, replicas }) => ({
      size_mb: maxOverItems(cluster.workers, ({ state }) => state.blocks[id]?.data.length ?? 0),
      replicas,
    })),
    recordOffsets_mb: operations.slice(1).map(({ result }) => (result as { offset: number }).offset),
    datanodes: DATANODES,
  }
}

/** Computes the results of the page "HDFS: a file in 64 MB blocks" for a URL state. */
export async function computeHdfsFilePageResults(urlState: string): Promise<RunResultSnapshot> {
  const settings = hdfsFilePageUrlCodec.read(urlState)
  const { blocks, recordOffsets_mb } = simulateHdfsFileWrite(settings)
  return {
    size_mb: settings.size_mb,
    block_sizes_mb: blocks.map(({ size_mb }) => size_mb),
    replica_counts: blocks.map(({ replicas }) => replicas.length),
    record_offsets_mb: recordOffsets_mb,
  }
}
