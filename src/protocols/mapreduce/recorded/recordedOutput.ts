import {
  type Property,
  type PropertyVerdict,
  undecidedVerdict,
  VERDICT_HOLDS,
  VERDICT_NOT_APPLICABLE,
} from '../../../engine/checker/property.ts'
import { getOrCompute } from '../../collections.ts'
import type { BlockInfo } from '../../hdfs/state.ts'
import { blocksOfOutputFile, type MapReduceCluster, readHdfsFileContent } from '../cluster.ts'
import { prerecordedJobOf } from './schema.ts'

export const PRERECORDED_OUTPUT_PROPERTY: Property = {
  name: 'OutputIsRecordedOutput',
  label: 'Output matches the recording',
  meaning:
    'The output files in HDFS contain exactly the bytes that the real job wrote. This does not show that the job’s commands are correct.',
  kind: 'eventually',
}

/**
 * Returns the names of the output invariants that do not apply to this scenario. A prerecorded job's output is compared
 * with the output of the real job. Any other job's output is compared with a sequential run.
 */
export const inapplicableOutputInvariantNames = (config: unknown): readonly string[] =>
  prerecordedJobOf(config as object) ? ['CountsAddUp', 'OutputIsDirectCount'] : [PRERECORDED_OUTPUT_PROPERTY.name]

/** A complete file does not change, so each file is compared only once. */
const fileMatches = new WeakMap<readonly BlockInfo[], boolean>()

export function checkOutputMatchesPrerecordedJob({
  client,
  master,
  namenode,
  workers,
}: MapReduceCluster): PropertyVerdict {
  if (client.recordedOutput === undefined) return VERDICT_NOT_APPLICABLE
  if (master.job === null) return undecidedVerdict('no job yet')
  const holds = client.recordedOutput.every((expected, task) => {
    const blocks = blocksOfOutputFile(namenode, task)
    return blocks && getOrCompute(fileMatches, blocks, () => readHdfsFileContent(blocks, workers) === expected)
  })
  return holds ? VERDICT_HOLDS : { holds: false }
}
