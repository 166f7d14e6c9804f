import { sort } from 'd3-array'
import { formatExactBinarySize } from '../../engine/text/binarySize.ts'
import {
  findById,
  findByName,
  idsOfItems,
  inclusiveIntegerRange,
  isNotUndefined,
  namesOfItems,
} from '../../engine/text/collections.ts'
import { removeTitleRow, splitPastedList } from '../../engine/text/pastedList.ts'
import {
  fillFields,
  type ProblemDefinition,
  type ProblemFieldTexts,
  readForm,
  type SolvedProblem,
} from '../definition.ts'
import type { ProblemPart } from '../problem.ts'
import { joinItemsWithAnd } from '../problemText.ts'
import { formatHdfsSystem, hdfsSystem } from './hdfsSystem.ts'
import { drawHdfsPlacementFigure } from './placementFigure.ts'
import {
  chooseHdfsRepairQuestion,
  findUrgentFailure,
  type HdfsRepairQuestion,
  placeFileToRepair,
  simulateHdfsRepair,
} from './repairTask.ts'
import { describeDatanodesInRacks } from './typedRacks.ts'

const BLOCK_COUNT = { min: 1, max: 5 }

/** Asks for the namenode's first repair after disks fail together, and whether it outruns the next failure. */
export const hdfsRepairProblem: ProblemDefinition<HdfsRepairQuestion> = {
  fields: {
    ...hdfsSystem.fields,
    blockCount: { label: 'Blocks', range: BLOCK_COUNT },
    failed: { label: 'Failed disks', width: 100 },
    timeout_s: { label: 'Timeout (s)', width: 90 },
    copy_s: { label: 'Copy time (s)', width: 100 },
    next: { label: 'Next disk to fail', width: 110 },
    delay_s: { label: 'Seconds later', width: 100 },
  },
  help: hdfsSystem.help,
  example: { ...hdfsSystem.example, blockCount: '4', timeout_s: '45', copy_s: '20', delay_s: '60' },
  propose: proposeFailures,
  parse(fields) {
    const system = hdfsSystem.parse(fields)
    const { datanodes, replication } = system
    if (
      datanodes.every(({ rack }) => rack === 'r1') ||
      datanodes.some(({ rack }, i) => rack === 'r4' || rack === datanodes[i + 3]?.rack)
    )
      fields.refuse('racks', 'Enter 2 or 3 racks with at most 3 datanodes each.')
    if (replication < 2)
      fields.refuse('replication', 'Enter at least 2 replicas, because a repair copies a remaining replica.')
    if (replication >= datanodes.length)
      fields.refuse(
        'replication',
        'Enter fewer replicas than datanodes, because a copy needs a datanode without the block.',
      )
    const failed = splitPastedList(removeTitleRow(fields.texts.failed ?? ''))
    if (failed.some((name, i) => !findByName(datanodes, name) || failed.indexOf(name) < i))
      fields.refuse('failed', 'Enter different datanodes from the racks.')
    const next = fields.texts.next?.trim() ?? ''
    if (!findByName(datanodes, next) || failed.includes(next)) fields.refuse('next', 'Enter one live datanode.')
    const timeout_s = fields.integer('timeout_s', 9, 600)
    const copy_s = fields.integer('copy_s', 1, 60)
    const delay_s = fields.integer('delay_s', timeout_s + 1, 900)
    if (delay_s === timeout_s + copy_s) fields.refuse('delay_s', 'Enter a time before or after the end of the copy.')
    const blockCount = fields.integer('blockCount', BLOCK_COUNT.min, BLOCK_COUNT.max)
    return { ...system, blockCount, failed, timeout_s, copy_s, next, delay_s }
  },
  format(question) {
    const { blockCount, failed, timeout_s, copy_s, next, delay_s } = question
    const { blockBytes, replication } = placeFileToRepair(question).write
    const system = formatHdfsSystem({ datanodes: question.datanodes, blockBytes, replication })
    return { ...system, blockCount, failed: failed.join(', '), timeout_s, copy_s, next, delay_s }
  },
  generate: chooseHdfsRepairQuestion,
  solve,
}

/** Proposes the largest file, and failures, for which one block is the most urgent. */
function proposeFailures(typed: ProblemFieldTexts): ProblemFieldTexts {
  const { value: system } = readForm(hdfsSystem, fillFields(hdfsSystem, typed))
  if (system === undefined) return {}
  const counts = inclusiveIntegerRange(BLOCK_COUNT.min, BLOCK_COUNT.max).toReversed()
  for (const blockCount of counts.filter((count) => count === Number(typed.blockCount ?? count))) {
    const failure = findUrgentFailure({ ...system, blockCount })
    if (failure) return { blockCount: String(blockCount), failed: failure.failed.join(', '), next: failure.last }
  }
  return {}
}

const HINTS = [
  'The namenode first copies the block with the fewest live replicas.',
  'A copy starts only after the timeout, and its source must work until the copy ends.',
]

function solve(question: HdfsRepairQuestion): SolvedProblem {
  const { failed, timeout_s, copy_s, next, delay_s } = question
  const { write, placement, blocks } = placeFileToRepair(question)
  const { block, from, to, survives, scenario } = simulateHdfsRepair(question)
  const datanodes = sort(
    question.datanodes,
    ({ rack }) => rack,
    ({ name }) => name,
  )
  const rackOf = (name: string) => findByName(datanodes, name)?.rack
  const live = namesOfItems(datanodes).filter((name) => !failed.includes(name))
  const liveReplicasOf = (id: string) => live.filter((name) => findById(blocks, id)?.replicas.includes(name))
  const neighbor = live.find((name) => name !== from && rackOf(name) === rackOf(from))
  const dead = failed.find((name) => rackOf(name) !== rackOf(from))
  const at = `copy namenode>${from}`
  const choose = (options: readonly string[]) => ({ kind: 'choice', options: sort(options) }) as const
  // Both questions offer the same datanodes, so that neither list reveals the other answer.
  const candidates = choose([from, to, neighbor, dead].filter(isNotUndefined))
  const fate =
    next === from
      ? `Block ${block} ${survives ? 'survives' : 'is lost'}, because its copy needs ${next} for the first ${timeout_s + copy_s} s, and that disk fails after ${delay_s} s.`
      : `The file survives, because every block has a live replica on a datanode other than ${next}.`
  // A block lists its original datanodes even if they are dead, so a further entry is the finished copy.
  const fateCheck = {
    path: `blocks.${idsOfItems(blocks).indexOf(block)}.replicas.${survives ? write.replication : 'length'}`,
    equals: survives ? to : write.replication,
  }
  const parts: ProblemPart[] = [
    {
      label: 'Block to copy first',
      input: choose(idsOfItems(blocks)),
      expected: block,
      explanation: `Block ${block} comes first, because it has only one live replica left.`,
      diagnose: (id) => `Block ${String(id)} can wait: it is still on ${joinItemsWithAnd(liveReplicasOf(String(id)))}.`,
      at,
    },
    {
      label: 'Source of the copy',
      input: candidates,
      expected: from,
      explanation: `Datanode ${from} sends the copy, because it has the last replica of ${block}.`,
      diagnose: (name) =>
        live.includes(String(name))
          ? `Datanode ${String(name)} does not have the most urgent block.`
          : `The disk of ${String(name)} has failed, so its replicas cannot be read.`,
      at,
    },
    {
      label: 'Target of the copy',
      input: candidates,
      expected: to,
      explanation: `Datanode ${to} gets the copy, because it is live and outside rack ${rackOf(from)}.`,
      diagnose(value) {
        const name = String(value)
        if (name === from) return `Datanode ${name} already has the block.`
        return live.includes(name)
          ? `With ${name}, the block would stay in one rack, which can fail as a whole.`
          : `Datanode ${name} is dead, so it cannot store a replica.`
      },
      at,
    },
    {
      label: `Does the file survive if the disk of ${next} fails ${delay_s}\u00a0s after the others?`,
      input: { kind: 'choice', options: ['Yes', 'No'] },
      expected: survives ? 'Yes' : 'No',
      working: next === from ? `${timeout_s} s + ${copy_s} s` : undefined,
      explanation: fate,
      diagnose: () =>
        next === from
          ? `Compare ${delay_s} s with the timeout plus the time for one copy. One new replica saves the block.`
          : `A block is lost only with its last replica. Check whether ${next} has a last replica.`,
      at: 'end',
    },
  ]
  const failure = `The disks of ${joinItemsWithAnd(failed)} fail together.`
  const rules = `The heartbeat timeout is ${timeout_s} s, and copying a block takes ${copy_s} s. HDFS keeps each block in at least two racks. Only one listed target is valid.`
  const description = [
    describeDatanodesInRacks(datanodes),
    ...blocks.map(({ id, replicas }) => `Block ${id} is on ${joinItemsWithAnd(sort(replicas))}.`),
  ].join(' ')
  const repair = `Datanode ${from} copies ${block} to ${to}.`
  const show = { reasons: false, heartbeats: false, diskFailure: true, client: false }
  return {
    headline: `${failure} Find the namenode’s first repair, and decide whether the file survives the next failure.`,
    rules,
    hints: HINTS,
    prompt: `${description} ${failure} Which block does the namenode copy first? Choose the source and the target from ${joinItemsWithAnd(candidates.options)}. ${parts[3]?.label} ${rules} ${HINTS.join(' ')}`,
    given: { ...question, blocks, candidates: candidates.options },
    answer: { block, from, to, survives },
    scenario: {
      ...scenario,
      beats: [
        {
          at,
          label: 'First copy',
          claim: `The namenode first repairs *the block with one replica*. ${repair}`,
          check: [{ path: 'event.node', equals: from }],
          show,
        },
        { at: 'end', label: 'Result', claim: fate, check: [fateCheck], show },
      ],
    },
    partsTitle: 'Repair',
    parts,
    worked: { headline: `The namenode first *copies ${block}* from [${from}] to [${to}]. ${fate}` },
    draw(submitted) {
      const copy = submitted && { block, from, to }
      const figure = drawHdfsPlacementFigure({
        write: { ...write, datanodes },
        placement,
        description: copy ? `${description} ${repair}` : description,
        formatSize: formatExactBinarySize,
        noteOf(name) {
          const stored = blocks.flatMap(({ id, replicas }, i) =>
            replicas.includes(name) ? i + 1 : name === copy?.to && id === block ? `+${i + 1}` : [],
          )
          return failed.includes(name)
            ? { text: 'disk failed', tone: 'wrong' }
            : { text: stored.join(', '), tone: 'key' }
        },
      })
      return { ...figure, hdfs: { datanodes, blocks, failed, ...(copy && { copy }) } }
    },
  }
}
