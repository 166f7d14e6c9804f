import { createArray } from '../../engine/text/collections.ts'
import type { HdfsMessage } from '../../protocols/hdfs/messages.ts'
import { recordHdfsRun } from './recordHdfsRun.ts'

const WRITER = 'w5'
/** The writer writes as many blocks as one disk can hold. */
export const BUSY_WRITER_BLOCKS = 6

const rotate = (names: string[], by: number) => names.map((_, i) => names[(i + by) % names.length] as string)
const workerOf = (name: string) => ({ name, rack: `r${Math.ceil(Number(name.slice(1)) / 3)}` })

/**
 * Returns the numbers of the blocks on each datanode after one datanode has written several blocks. The cluster has
 * three racks, because with two, either rule puts two replicas in one of them.
 */
export function simulateBusyWriter(keepsSecondReplica: boolean) {
  const pipelines = createArray(BUSY_WRITER_BLOCKS, (block) => {
    // HDFS picks at random among suitable datanodes. The simulation picks the first, so each block gets another order.
    const names = [WRITER, ...rotate(['w4', 'w6'], block), ...rotate(['w1', 'w7', 'w2', 'w8', 'w3', 'w9'], block)]
    const rule = keepsSecondReplica && { second_replica_rack: workerOf(WRITER).rack }
    return recordHdfsRun({ workers: names.map(workerOf), ...rule }, [
      { do: 'write', client: WRITER, file: 'out.txt', bytes: 1 },
    ])
      .map(({ input }) => input as HdfsMessage | undefined)
      .find((input) => input?.kind === 'allocated')?.pipeline
  })
  return createArray(9, (i) => workerOf(`w${i + 1}`)).map((worker) => ({
    ...worker,
    blocks: pipelines.flatMap((pipeline, block) => (pipeline?.includes(worker.name) ? block + 1 : [])),
  }))
}
