import { cumsum } from 'd3-array'
import type { Address } from '../../../engine/kernel/role.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { areSeparatedByPartition } from '../../../engine/network/partition.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import type { HdfsMessage, HdfsMessageOf } from '../../../protocols/hdfs/messages.ts'
import { acknowledgedBlocks } from '../../../protocols/hdfs/namenode/writeLeases.ts'
import type { BlockInfo } from '../../../protocols/hdfs/state.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import type { MapReduceAction, MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import type { MapReduceFact } from '../../../protocols/mapreduce/facts.ts'
import { MAPREDUCE_CLIENT, type MapReduceState, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { say } from '../../sentence.ts'
import type { Cause, FinishedRun, StoryValue } from '../../story/labStory.ts'

export type FinishedHdfsRun = FinishedRun<MapReduceState, MapReduceConfig, MapReduceFact, MapReduceAction>
export type HdfsFrame = Frame<MapReduceState>
export type HdfsCause = Cause<FinishedHdfsRun>

export interface HdfsValue extends StoryValue<FinishedHdfsRun> {
  /** Whether the value shows an event worth telling, such as a timeout or a repair. */
  readonly isNotable?: boolean
}

/** Whether a node is up and can reach the namenode. The namenode itself may not know this yet. */
export const isHdfsNodeLive = (frame: HdfsFrame, node: Address): boolean =>
  isNodeUp(frame, node) && !areSeparatedByPartition(frame.networkPartition, node, NAMENODE)

export const canClientUseHdfs = (frame: HdfsFrame): boolean =>
  isNodeUp(frame, NAMENODE) && isHdfsNodeLive(frame, MAPREDUCE_CLIENT)

export interface BlockWithLiveReplicas extends BlockInfo {
  readonly file: string
  readonly index: number
  /** The position of the block's first byte in its file. */
  readonly offset: number
  readonly live: readonly string[]
}

/** Returns the finished blocks of all files, starting with those that have the fewest live replicas. */
export function listBlocksByLiveReplicas(frame: HdfsFrame): BlockWithLiveReplicas[] {
  const { files, open } = mapReduceClusterOf(frame).namenode
  const beingWritten = Object.values(open).flatMap(({ lease, ...file }) =>
    lease ? [[file.file, acknowledgedBlocks({ ...file, lease })] as const] : [],
  )
  return [...Object.entries(files), ...beingWritten]
    .flatMap(([file, blocks]) => {
      const ends = cumsum(blocks, ({ bytes }) => bytes)
      return blocks.map((block, index) => ({
        ...block,
        file,
        index,
        offset: ends[index - 1] ?? 0,
        live: block.replicas.filter((name) => isHdfsNodeLive(frame, name)),
      }))
    })
    .sort((a, b) => a.live.length - b.live.length)
}

const MAX_NAMED_DATANODES = 4

export const datanodesInSentence = (names: readonly string[]): Sentence =>
  names.length > MAX_NAMED_DATANODES ? say`${names.length} datanodes` : nodesInSentence(names)

/** Says where the replicas of a block are, such as "the only replica of blk_1 is on w1". */
export function describeReplicaLocations({ id, replicas }: BlockInfo): Sentence {
  if (replicas.length === 0) return say`no datanode has reported a replica of ${id}`
  return say`${replicas.length === 1 ? `the only replica of ${id} is` : `all replicas of ${id} are`} on ${nodesInSentence(replicas)}`
}

export const listHdfsMessages = <Kind extends HdfsMessage['kind']>(
  messages: readonly MessageRecord[],
  kind: Kind,
): (MessageRecord & { readonly message: HdfsMessageOf<Kind> })[] =>
  messages.filter(
    (sent): sent is MessageRecord & { message: HdfsMessageOf<Kind> } => (sent.message as HdfsMessage).kind === kind,
  )
