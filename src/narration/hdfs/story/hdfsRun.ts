import type { Address } from '../../../engine/kernel/role.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { areSeparatedByPartition } from '../../../engine/network/partition.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import type { BlockInfo } from '../../../protocols/hdfs/state.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import type { MapReduceAction, MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import type { MapReduceFact } from '../../../protocols/mapreduce/facts.ts'
import { type MapReduceState, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { say } from '../../sentence.ts'
import type { Conclusion, FinishedRun } from '../../story/labStory.ts'

export type FinishedHdfsRun = FinishedRun<MapReduceState, MapReduceConfig, MapReduceFact, MapReduceAction>
export type HdfsFrame = Frame<MapReduceState>

export type HdfsExperiment = FinishedHdfsRun['experiments'][number]

/** One sentence about a run, with the evidence that it gives as the reason. */
export interface HdfsFinding extends Conclusion {
  /** The IDs of the outcome's parts that the sentence explains. */
  readonly parts?: readonly string[]
  /** The nodes that the sentence calls down, unreachable or dead. */
  readonly failedNodes?: readonly Address[]
  /** The message that the sentence calls lost or delayed. */
  readonly fault?: MessageRecord | undefined
  /** A shorter form, for a conclusion with two sentences. */
  readonly brief?: Sentence
  /** A second sentence that belongs to this one. */
  readonly sequel?: HdfsFinding | undefined
}

/** Whether a node is up and can reach the namenode. The namenode itself may not know this yet. */
export const isHdfsNodeLive = (frame: HdfsFrame, node: Address): boolean =>
  isNodeUp(frame, node) && !areSeparatedByPartition(frame.networkPartition, node, NAMENODE)

export interface BlockWithLiveReplicas extends BlockInfo {
  readonly file: string
  readonly live: readonly string[]
}

/** Returns the blocks of all complete files, starting with those that have the fewest live replicas. */
export function listBlocksByLiveReplicas(frame: HdfsFrame): BlockWithLiveReplicas[] {
  return Object.entries(mapReduceClusterOf(frame).namenode.files)
    .flatMap(([file, blocks]) =>
      blocks.map((block) => ({ ...block, file, live: block.replicas.filter((name) => isHdfsNodeLive(frame, name)) })),
    )
    .sort((a, b) => a.live.length - b.live.length)
}

export const formatHdfsSeconds = (time_us: number): string =>
  `${Number((time_us / 1e6).toFixed(time_us < 1e5 ? 2 : 1))} s`

const MAX_NAMED_DATANODES = 4

export const datanodesInSentence = (names: readonly string[]): Sentence =>
  names.length > MAX_NAMED_DATANODES ? say`${names.length} datanodes` : nodesInSentence(names)

/** Says why a block has no live replica, as a clause that can follow "because". */
export function explainMissingReplicas(frame: HdfsFrame, { id, replicas }: BlockInfo, isPast: boolean): Sentence {
  if (replicas.length === 0) return say`no datanode has reported a replica of ${id}`
  const [is, are] = isPast ? ['was', 'were'] : ['is', 'are']
  const status = replicas.some((name) => isNodeUp(frame, name)) ? 'unreachable' : 'down'
  return replicas.length === 1
    ? say`the only replica of ${id} ${is} on ${datanodesInSentence(replicas)}, which ${is} ${status}`
    : say`all replicas of ${id} ${are} on ${datanodesInSentence(replicas)}, which ${are} ${status}`
}
