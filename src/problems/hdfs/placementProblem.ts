import { BYTES_PER_MB } from '../../engine/text/binarySize.ts'
import { createArray, findByName, namesOfItems } from '../../engine/text/collections.ts'
import { createDatanodesInRacks } from '../../page-models/hdfs/write-exercise/fileWrite.ts'
import {
  createFileWriteScenario,
  stepSelectorsByHdfsAnswerPart,
} from '../../page-models/hdfs/write-exercise/scenario.ts'
import { simulateSmallHadoopRun } from '../../page-models/mapreduce/simulateSmallRun.ts'
import { sumOverItems } from '../../protocols/collections.ts'
import type { BlockInfo } from '../../protocols/hdfs/state.ts'
import type { PracticeProblem, ProblemPart } from '../problem.ts'
import { createKnownMistakeExplainer, NUMERIC_ANSWER_INPUT } from '../problem.ts'
import { createProblemRandomGenerator } from '../problemRandom.ts'
import { createInvalidReplicaPlacements, formatReplicaDatanodeList } from './placementChoices.ts'
import { drawHdfsPlacementFigure } from './placementFigure.ts'

const TYPE = 'hdfs-placement'

interface GivenSizes {
  readonly file_mb: number
  readonly block_mb: number
  readonly replication: number
}

interface SizeAnswers {
  readonly blocks: number
  readonly last_block_mb: number
  readonly storage_mb: number
}

function createSizeParts(given: GivenSizes, answer: SizeAnswers, writer: string): ProblemPart[] {
  const { file_mb, block_mb, replication } = given
  const { blocks, last_block_mb, storage_mb } = answer
  const at = stepSelectorsByHdfsAnswerPart(writer, blocks)
  const input = NUMERIC_ANSWER_INPUT
  return [
    {
      label: 'Number of blocks',
      input,
      expected: blocks,
      working: `${file_mb} / ${block_mb}, rounded up`,
      explanation: `The file fills ${blocks - 1} blocks and part of one more, so it has ${blocks} blocks.`,
      diagnose: createKnownMistakeExplainer([
        [blocks - 1, 'You rounded down, but the rest of the file needs a block too.'],
        [blocks * replication, 'You counted the replicas. The question asks for the blocks of the file.'],
      ]),
      at: at.blockCount,
    },
    {
      label: 'Size of the last block (MB)',
      input,
      expected: last_block_mb,
      working: `${file_mb} − ${blocks - 1} × ${block_mb}`,
      explanation: `The ${blocks - 1} full blocks hold ${file_mb - last_block_mb} MB, so ${last_block_mb} MB remain for the last block.`,
      diagnose: createKnownMistakeExplainer([
        [block_mb, 'You gave the full block size, but HDFS does not fill the rest of the last block.'],
        [block_mb - last_block_mb, 'You gave the unused part of the last block.'],
      ]),
      at: at.lastBlock,
    },
    {
      label: 'Total storage (MB)',
      input,
      expected: storage_mb,
      working: `${replication} × ${file_mb}`,
      explanation: `Each byte of the file is stored ${replication} times, so the datanodes store ${storage_mb} MB.`,
      diagnose: createKnownMistakeExplainer([
        [
          blocks * block_mb * replication,
          'You counted the last block as full, but it takes only the space of its data.',
        ],
        [file_mb, 'You counted only one replica of each block.'],
        [file_mb * (replication + 1), 'You added the original file, but the replication factor counts all replicas.'],
      ]),
      at: at.storage,
    },
  ]
}

/** Asks for the blocks and storage of a file, and for the placement that follows Hadoop's default policy. */
export function generateHdfsPlacementProblem(seed: number): PracticeProblem {
  const random = createProblemRandomGenerator(TYPE, seed)
  const block_mb = random.pick([64, 128, 128, 256])
  const fullBlocks = random.integer(2, 6)
  // Avoid a last block that is exactly half full. Its used and unused parts would be equal, so a student who confuses
  // the two would still get the right answer.
  const sizes = createArray(block_mb - 9, (i) => fullBlocks * block_mb + 5 + i)
  const file_mb = random.pick(sizes.filter((size) => size % 10 === 0 && size % block_mb !== block_mb / 2))
  const replication = random.pick([2, 3, 3, 3])
  // The names are shuffled, so that the student must look up the rack of each datanode.
  const ordered = createDatanodesInRacks(3, 3)
  const names = random.shuffle(namesOfItems(ordered))
  const datanodes = ordered.map(({ rack }, i) => ({ name: String(names[i]), rack }))
  const writerDatanode = random.pick(datanodes)
  const writer = writerDatanode.name

  const bytes = { fileBytes: file_mb * BYTES_PER_MB, blockBytes: block_mb * BYTES_PER_MB }
  const scenario = createFileWriteScenario({ ...bytes, replication, datanodes, writer })
  const { cluster } = simulateSmallHadoopRun(scenario.config, scenario.actions)
  const blocks = Object.values(cluster.namenode.files).flat()
  const blockSizes_mb = blocks.map((block) => block.bytes / BYTES_PER_MB)
  const { replicas } = blocks[0] as BlockInfo
  const onDisks = cluster.workers.flatMap(({ state }) => Object.values(state.blocks))
  const answer = {
    blocks: blocks.length,
    last_block_mb: blockSizes_mb.at(-1) ?? 0,
    storage_mb: sumOverItems(onDisks, ({ data }) => data.length) / BYTES_PER_MB,
    placement: formatReplicaDatanodeList(replicas),
  }

  const wrongPlacements = createInvalidReplicaPlacements(datanodes, writerDatanode, replication, random)
  const placements = random.shuffle([answer.placement, ...wrongPlacements.keys()])
  const racks: Record<string, string[]> = {}
  for (const { name, rack } of datanodes) racks[rack] = [...(racks[rack] ?? []), name]
  const given = { file_mb, block_mb, replication, racks, writer, placements }
  const remoteRack = findByName(datanodes, replicas[1])?.rack
  const placementPart: ProblemPart = {
    label: 'Possible datanodes for the first block',
    input: { kind: 'choice', options: placements },
    expected: answer.placement,
    explanation: `The first replica stays on the writer’s datanode ${writer}. ${replication === 2 ? `Datanode ${replicas[1]} is` : `Datanodes ${replicas[1]} and ${replicas[2]} are both`} in another rack, ${remoteRack}.`,
    diagnose: createKnownMistakeExplainer([...wrongPlacements]),
    at: stepSelectorsByHdfsAnswerPart(writer, blocks.length).placement,
  }
  const parts = [...createSizeParts(given, answer, writer), placementPart]

  const thirdRule = replication === 3 ? ' The third goes to a different datanode in the second replica’s rack.' : ''
  const rules = `The first replica stays on the writer’s datanode. The second goes to another rack.${thirdRule} Exactly one of the listed placements follows this policy.`
  const task = `writes a file of ${file_mb} MB to HDFS, in blocks of ${block_mb} MB with replication factor ${replication}`
  const rackList = Object.entries(racks)
    .map(([rack, members]) => `Rack ${rack} has the datanodes ${members.join(', ')}.`)
    .join(' ')
  return {
    type: TYPE,
    seed,
    headline: `Datanode ${writer} ${task}. Find the blocks, the storage and a possible placement.`,
    rules,
    prompt: `${rackList} Datanode ${writer} ${task}. How many blocks does the file have, how large is the last block, and how many MB do all datanodes store together? Which of these placements is possible for the first block: ${placements.map((choice) => `(${choice})`).join(', ')}? ${rules}`,
    given,
    answer,
    scenario,
    partsTitle: 'Blocks, storage and placement',
    parts,
    draw(submitted) {
      const figure = { file_mb, block_mb, datanodes, writer }
      const description = `A file of ${file_mb} MB. ${rackList} The writer runs on ${writer}.`
      if (submitted === undefined) return drawHdfsPlacementFigure(figure, description)
      const wrongChoice = String(submitted[parts.indexOf(placementPart)] ?? '').split(', ')
      return drawHdfsPlacementFigure(
        { ...figure, solution: { blockSizes_mb, replicas, wrongChoice } },
        `${description} The blocks have ${blockSizes_mb.join(', ')} MB. The first block is on ${answer.placement}.`,
      )
    },
  }
}
