import { BYTES_PER_MB, formatExactBinarySize } from '../../engine/text/binarySize.ts'
import { distinctItems, findByName } from '../../engine/text/collections.ts'
import { formatCount } from '../../engine/text/plural.ts'
import type { ProblemDefinition, SolvedProblem } from '../definition.ts'
import type { ProblemPart } from '../problem.ts'
import { createKnownMistakeExplainer, createNumberInput } from '../problem.ts'
import { joinItemsWithAnd } from '../problemText.ts'
import { MEGABYTES } from '../quantity.ts'
import { placeHdfsFiles } from './fileWrite.ts'
import { formatHdfsSystem, hdfsSystem } from './hdfsSystem.ts'
import { formatReplicaDatanodeList } from './placementChoices.ts'
import { describeStoredReplicas, drawHdfsPlacementFigure } from './placementFigure.ts'
import { chooseHdfsPlacementQuestion, type HdfsPlacementQuestion, listHdfsPlacementRules } from './placementTask.ts'
import { describeDatanodesInRacks, groupDatanodesByRack } from './typedRacks.ts'
import { formatFileGroup, formatFileSizeList, parseFileSizeList } from './typedSizes.ts'
import { workOutHdfsFiles } from './workedFiles.ts'
import { createFileWriteScenario, MAX_SIMULATED_HDFS_BLOCKS, stepSelectorsByHdfsAnswerPart } from './writeScenario.ts'

/** Asks for the blocks and storage of files, and for the placement that follows Hadoop's default policy. */
export const hdfsPlacementProblem: ProblemDefinition<HdfsPlacementQuestion> = {
  fields: {
    ...hdfsSystem.fields,
    file: { label: 'File size (or several sizes)', width: 190 },
    writer: { label: 'Writer (or “client”)', width: 130 },
  },
  help: hdfsSystem.help,
  example: { ...hdfsSystem.example, file: '200 MB', writer: 'client' },
  parse(fields) {
    const system = hdfsSystem.parse(fields)
    const { datanodes } = system
    const sizes = fields.read('file', parseFileSizeList)
    const writer = fields.texts.writer?.trim() || 'client'
    if (writer !== 'client' && !findByName(datanodes, writer))
      fields.refuse(
        'writer',
        `Enter a datanode such as ${datanodes[0]?.name}, or “client” for a writer outside the cluster.`,
      )
    return { ...system, sizes, writer }
  },
  format: (question) => ({
    ...formatHdfsSystem(question),
    file: formatFileSizeList(question.sizes),
    writer: question.writer,
  }),
  generate: chooseHdfsPlacementQuestion,
  solve,
}

/** Rounds a size to three decimal places, so that a student can enter it. */
const toMegabytes = (bytes: number) => Number((bytes / BYTES_PER_MB).toFixed(3))

const createSizeInput = (size_mb: number) => ({
  ...createNumberInput(MEGABYTES),
  hasDecimals: !Number.isInteger(size_mb),
})

function solve(question: HdfsPlacementQuestion): SolvedProblem {
  const { sizes, datanodes, writer, choices } = question
  // The run stops after the first blocks of the first file, so the answers come from the namenode's placement rule.
  const totals = placeHdfsFiles(question, sizes)
  const { files, fileCount, blockCount: blocks, storedBytes } = totals
  const first = files[0] as (typeof files)[number]
  const write = { ...question, fileBytes: first.fileBytes }
  const { replicas } = first.blockAt(0)
  const replication = replicas.length
  const at = stepSelectorsByHdfsAnswerPart(writer, Math.min(first.blockCount, MAX_SIMULATED_HDFS_BLOCKS))
  const [file_mb, block_mb, last_block_mb, storage_mb] = [
    first.fileBytes,
    question.blockBytes,
    first.lastBlockBytes,
    storedBytes,
  ].map(toMegabytes) as [number, number, number, number]
  const total_mb = toMegabytes(storedBytes / replication)
  const fullBlocks = first.blockCount - 1
  const placement = formatReplicaDatanodeList(replicas)
  const placements = choices?.map((choice) => choice?.[0] ?? placement)
  const usedRacks = distinctItems(replicas.map((name) => findByName(datanodes, name)?.rack))
  const isOneFile = fileCount === 1
  const parts: ProblemPart[] = [
    {
      label: 'Number of blocks',
      input: createNumberInput({ units: ['block', 'chunk'] }),
      expected: blocks,
      working: isOneFile
        ? `${file_mb} / ${block_mb}, rounded up`
        : files.map(({ count, blockCount }) => (count > 1 ? `${count} × ${blockCount}` : blockCount)).join(' + '),
      explanation: !isOneFile
        ? `The files have ${blocks} blocks, because each file is divided separately and files never share a block.`
        : last_block_mb === block_mb
          ? `The file fills exactly ${formatCount(blocks, 'block')}.`
          : `The file fills ${formatCount(fullBlocks, 'block')} and part of one more, so it has ${formatCount(blocks, 'block')}.`,
      diagnose: createKnownMistakeExplainer([
        [Math.floor(total_mb / block_mb), 'You rounded down, but the rest of the file needs a block too.'],
        [blocks * replication, 'You counted the replicas. The question asks for the blocks of the file.'],
      ]),
      at: at.blockCount,
    },
    {
      label: `Size of the last block${isOneFile ? '' : ' of the first file'} (MB)`,
      input: createSizeInput(last_block_mb),
      expected: last_block_mb,
      working: `${file_mb} − ${fullBlocks} × ${block_mb}`,
      explanation: `The earlier blocks hold ${toMegabytes(first.fileBytes - first.lastBlockBytes)} MB, so ${last_block_mb} MB remain for the last block.`,
      diagnose: createKnownMistakeExplainer([
        [block_mb, 'You gave the full block size, but HDFS does not fill the rest of the last block.'],
        [block_mb - last_block_mb, 'You gave the unused part of the last block.'],
      ]),
      at: at.lastBlock,
    },
    {
      label: 'Total storage (MB)',
      input: createSizeInput(storage_mb),
      expected: storage_mb,
      working: `${replication} × ${total_mb}`,
      explanation: `Each byte is stored ${formatCount(replication, 'time')}, so the datanodes store ${storage_mb} MB.`,
      diagnose: createKnownMistakeExplainer([
        [
          blocks * block_mb * replication,
          'You counted the last block as full, but it takes only the space of its data.',
        ],
        [total_mb, 'You counted only one replica of each block.'],
        [total_mb * (replication + 1), 'You added the original file, but the replication factor counts all replicas.'],
      ]),
      at: at.storage,
    },
    placements
      ? {
          label: 'Possible datanodes for the first block',
          input: { kind: 'choice', options: placements },
          expected: placement,
          explanation: `The first replica stays on the writer’s datanode ${writer}. ${replication === 2 ? `Datanode ${replicas[1]} is` : `Datanodes ${replicas[1]} and ${replicas[2]} are both`} in another rack, ${usedRacks[1]}.`,
          diagnose: (value) => choices?.find((choice) => choice?.[0] === value)?.[1],
          at: at.placement,
        }
      : {
          label: 'Number of racks that store the first block',
          input: createNumberInput({ units: ['rack'] }),
          expected: usedRacks.length,
          explanation: `One possible placement is ${placement}, in ${formatCount(usedRacks.length, 'rack')}.`,
          at: at.placement,
        },
  ]
  const racks = groupDatanodesByRack(datanodes)
  const hints = listHdfsPlacementRules(write)
  const rules = [
    ...hints,
    ...(replication < question.replication ? ['A datanode stores at most one replica of a block.'] : []),
    placements
      ? 'Exactly one of the listed placements follows the default placement policy of HDFS.'
      : 'If no datanode meets a placement rule, HDFS uses any other datanode. 1 GB is 1,024 MB.',
  ].join(' ')
  const task = `${writer === 'client' ? 'A client' : `Datanode ${writer}`} writes ${isOneFile ? 'a file of' : 'files with the sizes'} ${joinItemsWithAnd(sizes.map((size) => (placements ? `${file_mb} MB` : formatFileGroup(size))))} to HDFS, in blocks of ${block_mb} MB with replication factor ${question.replication}.`
  const rackList = describeDatanodesInRacks(datanodes)
  const choiceQuestion = placements
    ? ` Which of these placements is possible for the first block: ${placements.map((choice) => `(${choice})`).join(', ')}?`
    : ''
  return {
    headline: `${task} Find the blocks, the storage and ${placements ? 'a possible placement' : 'the number of racks'}.`,
    rules,
    hints,
    prompt: `${rackList} ${task} How many blocks does the file have, how large is the last block, and how many MB do all datanodes store together?${choiceQuestion} ${rules}`,
    given: { file_mb, block_mb, replication: question.replication, racks, writer, placements },
    answer: { blocks, last_block_mb, storage_mb, placement },
    scenario: createFileWriteScenario(write),
    partsTitle: 'Blocks, storage and placement',
    parts,
    worked: workOutHdfsFiles({ write, placement: first, totals }),
    draw(submitted) {
      const description = `A file of ${file_mb} MB. ${rackList} The writer runs on ${writer}.`
      const formatSize = placements ? (bytes: number) => `${toMegabytes(bytes)} MB` : formatExactBinarySize
      const figure = { write, description, formatSize }
      if (submitted === undefined) return drawHdfsPlacementFigure(figure)
      const chosen = String(submitted[3] ?? '').split(', ')
      return drawHdfsPlacementFigure({
        ...figure,
        description: `${description} The last of its ${first.blockCount} blocks has ${last_block_mb} MB. The first block is on ${placement}.`,
        placement: first,
        noteOf(name) {
          if (!placements) {
            const text = describeStoredReplicas(first, name)
            return text === undefined ? undefined : { text, tone: 'key' }
          }
          if (replicas.includes(name)) return { text: 'block 1', tone: 'key' }
          return chosen.includes(name) ? { text: 'your choice', tone: 'wrong' } : undefined
        },
      })
    },
  }
}
