import type { ScenarioKeyStep } from '../../engine/scenario/scenario.ts'
import { formatExactBinarySize } from '../../engine/text/binarySize.ts'
import { distinctItems, findByName, inclusiveIntegerRange } from '../../engine/text/collections.ts'
import { formatCount } from '../../engine/text/plural.ts'
import type { ProblemFieldReader } from '../definition.ts'
import { createProblemScenarioHeader } from '../observedRun.ts'
import { joinItemsWithAnd } from '../problemText.ts'
import type { SystemLesson } from '../system.ts'
import { configOfHdfsSystem, type HdfsFilePlacement, type HdfsSystem, placeHdfsFile } from './fileWrite.ts'
import { sizeWithHalfLastBlock } from './hdfsSystem.ts'
import { formatByteSizeForInput, parseByteSizeInput } from './typedSizes.ts'
import { MAX_SIMULATED_HDFS_BLOCKS } from './writeScenario.ts'

const FILE = 'book.txt'
/** Each block starts on another datanode, so 11 blocks spread even with 10 replicas. */
const PROPOSED_BLOCK_COUNTS = inclusiveIntegerRange(3, 11)
/** A longer run is not worth the stronger conclusion that no datanode has the whole file. */
const MAX_PREFERRED_BLOCKS = 6

const placeFile = (system: HdfsSystem, fileBytes: number): HdfsFilePlacement =>
  placeHdfsFile({ ...system, fileBytes, writer: 'client' })
const countUsedDatanodes = ({ datanodes }: HdfsFilePlacement): number =>
  datanodes.filter(({ replicaCount }) => replicaCount > 0).length
const isSpread = (file: HdfsFilePlacement): boolean => countUsedDatanodes(file) > file.replicasPerBlock
const isWholeOnDatanode = ({ datanodes, blockCount }: HdfsFilePlacement): boolean =>
  datanodes.some(({ replicaCount }) => replicaCount === blockCount)

/** Shows that each block gets its own pipeline in several racks, so that the file spreads over the cluster. */
export const blocksLesson: SystemLesson<HdfsSystem> = {
  fields: { file: { label: 'File size', width: 120 } },
  propose(system) {
    const place = (blockCount: number) => placeFile(system, sizeWithHalfLastBlock(system, blockCount))
    const blockCount =
      PROPOSED_BLOCK_COUNTS.find((count) => count <= MAX_PREFERRED_BLOCKS && !isWholeOnDatanode(place(count))) ??
      PROPOSED_BLOCK_COUNTS.find((count) => isSpread(place(count)))
    return { file: formatByteSizeForInput(sizeWithHalfLastBlock(system, blockCount ?? 3)) }
  },
  createScenario(system, fields) {
    refuseUnsuitableSystem(system, fields)
    const { blockBytes } = system
    const fileBytes = fields.read('file', (text) => parseByteSizeInput(text, MAX_SIMULATED_HDFS_BLOCKS * blockBytes))
    const file = placeFile(system, fileBytes)
    if (file.blockCount < 2)
      fields.refuse('file', `This file has only one block. Enter more than ${formatExactBinarySize(blockBytes)}.`)
    if (!isSpread(file))
      fields.refuse(
        'file',
        'All blocks of this file go to the same datanodes, so it does not spread. Enter a larger file.',
      )
    return {
      ...createProblemScenarioHeader(
        'mapreduce',
        `HDFS: writing ${formatExactBinarySize(fileBytes)} in blocks of ${formatExactBinarySize(blockBytes)}`,
      ),
      summary: `A client outside the cluster writes ${file.blockCount} blocks. Each block gets its own ${system.replication} datanodes, so the file spreads over ${countUsedDatanodes(file)} datanodes.`,
      config: configOfHdfsSystem(system),
      actions: [{ do: 'write', client: 'client', file: FILE, bytes: fileBytes, mark: 'Write', mark_id: 'write' }],
      expect: ['BlocksReplicated', 'NoDataThroughNamenode'].map((property) => ({ property, outcome: 'holds' })),
      beats: [
        {
          at: 'write @client',
          label: 'Blocks',
          claim: `A client outside the cluster writes a file of ${formatExactBinarySize(fileBytes)}. HDFS splits the file into *blocks of at most ${formatExactBinarySize(blockBytes)}* (chunks in GFS).`,
          check: [{ path: 'writes.0.bytes', equals: fileBytes }],
          question: 'Where should the replicas of a block go, if a whole rack can fail?',
        },
        ...narrateFirstBlock(system, file),
        ...narrateLaterBlocks(system, file),
        narrateWrittenFile(file),
      ].map((keyStep) => ({ ...keyStep, subjects: {} })),
    }
  },
}

function refuseUnsuitableSystem({ datanodes, replication }: HdfsSystem, fields: ProblemFieldReader): void {
  if (distinctItems(datanodes.map(({ rack }) => rack)).length < 2)
    fields.refuse('racks', 'With one rack, no block survives a rack failure. Enter at least 2 racks.')
  if (replication < 2)
    fields.refuse('replication', 'With one replica, a block needs no pipeline. Enter at least 2 replicas.')
  if (replication >= datanodes.length)
    fields.refuse('replication', 'Every datanode would store the whole file. Enter fewer replicas than datanodes.')
}

const toChip = (name: string): string => `[${name}]`
const listDatanodes = (names: readonly string[]): string => joinItemsWithAnd(names.map(toChip))
const formatPipeline = (names: readonly string[]): string => names.map(toChip).join(' → ')
const checkMessage = (from: string | undefined, to: string | undefined) => [
  { path: 'event.from', equals: String(from) },
  { path: 'event.node', equals: String(to) },
]

function narrateFirstBlock({ datanodes }: HdfsSystem, { blockAt }: HdfsFilePlacement): ScenarioKeyStep[] {
  const { replicas } = blockAt(0)
  const [first, second] = replicas
  const rackCount = distinctItems(replicas.map((name) => findByName(datanodes, name)?.rack)).length
  return [
    {
      at: 'allocate client>namenode',
      label: 'Placement',
      claim: `The namenode *chooses ${replicas.length} datanodes* for blk_1: ${listDatanodes(replicas)}. They are in ${rackCount} racks, so the block survives a rack failure.`,
      check: checkMessage('client', 'namenode'),
      notes: 'Real HDFS chooses at random among suitable datanodes. Here the datanodes take turns (round robin).',
    },
    {
      at: `write ${first}>${second}`,
      label: 'Pipeline',
      claim: `The block flows down *a pipeline*, ${formatPipeline(replicas)}, so the client sends it only once.`,
      check: checkMessage(first, second),
      question: 'Why does the client not send the block to each datanode itself?',
    },
    {
      at: `stored ${second}>${first}`,
      label: 'Ack',
      claim: `Datanode [${replicas.at(-1)}] stores the last replica. *An acknowledgment* travels back along the pipeline, so the client can start the next block.`,
      check: checkMessage(second, first),
      question: 'Will blk_2 go to the same datanodes?',
    },
  ]
}

/** Narrates the second block and the last block. */
function narrateLaterBlocks({ blockBytes }: HdfsSystem, { blockAt, blockCount }: HdfsFilePlacement): ScenarioKeyStep[] {
  return distinctItems([2, blockCount]).map((number) => {
    const { replicas, bytes } = blockAt(number - 1)
    return {
      at: `allocate client>namenode #${number}`,
      label: `Block ${number}`,
      claim:
        number === 2
          ? `The namenode *places each block separately*. It applies the same rule again, and chooses ${listDatanodes(replicas)} for blk_2.`
          : `The last block, blk_${number}, holds *the remaining ${formatExactBinarySize(bytes)}*. The namenode places it on ${listDatanodes(replicas)}.`,
      check: [
        ...checkMessage('client', 'namenode'),
        { path: 'writes.0.stored_bytes', equals: (number - 1) * blockBytes },
      ],
    }
  })
}

function narrateWrittenFile(file: HdfsFilePlacement): ScenarioKeyStep {
  const { blockCount, blockAt } = file
  const replicas = formatCount(file.replicasPerBlock, 'replica')
  const spread = `spread over ${countUsedDatanodes(file)} datanodes`
  return {
    at: `fileWritten(${FILE})`,
    label: 'File written',
    claim: isWholeOnDatanode(file)
      ? `Each block has ${replicas}, but the blocks do not all use the same datanodes. The file is *${spread}*.`
      : `Each block has ${replicas}, but *no datanode has the whole file*. The file is ${spread}.`,
    check: [
      { path: 'blocks.length', equals: blockCount },
      ...distinctItems([0, 1, blockCount - 1]).map((i) => ({
        path: `blocks.${i}.replicas`,
        equals: [...blockAt(i).replicas],
      })),
    ],
    question: 'Why is it useful to spread a file over many datanodes?',
  }
}
