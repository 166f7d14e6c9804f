import { expect, it } from 'vitest'
import { expectHeadlinesShown } from './keyStepChecks.ts'
import { loadGenerator, testProblemType, wrongValuesFor } from './support.ts'

function solve({ file_mb, block_mb, replication, racks, writer, placements }) {
  const rackOf = (name) => Object.keys(racks).find((rack) => racks[rack].includes(name))
  const legal = placements.filter((choice) => {
    const names = new Set(choice.split(', '))
    if (names.size !== replication || !names.delete(writer)) return false
    const otherRacks = new Set([...names].map(rackOf))
    return otherRacks.size === 1 && !otherRacks.has(rackOf(writer))
  })
  expect(new Set(placements).size).toBe(4)
  expect(legal).toHaveLength(1)
  expect(file_mb % block_mb).not.toBe(0)
  const answer = {
    blocks: Math.ceil(file_mb / block_mb),
    last_block_mb: file_mb % block_mb,
    storage_mb: file_mb * replication,
    placement: legal[0],
  }
  return { answer, parts: Object.values(answer) }
}

testProblemType('hdfs-placement', solve, ({ given, answer, parts: [blocks, last, storage, placement] }) => {
  expect(blocks.diagnose(answer.blocks - 1)).toBeDefined()
  expect(last.diagnose(given.block_mb)).toBeDefined()
  expect(storage.diagnose(answer.blocks * given.block_mb * given.replication)).toBeDefined()
  expect(given.placements.filter((choice) => placement.diagnose(choice) === undefined)).toEqual([answer.placement])
})

it.each([
  {
    seed: 1,
    given: {
      file_mb: 530,
      block_mb: 128,
      replication: 2,
      racks: { r1: ['w4', 'w1', 'w6'], r2: ['w7', 'w5', 'w3'], r3: ['w9', 'w2', 'w8'] },
      writer: 'w5',
      placements: ['w3, w5', 'w5, w9', 'w4, w9', 'w1, w7'],
    },
    answer: { blocks: 5, last_block_mb: 18, storage_mb: 1060, placement: 'w5, w9' },
  },
  {
    seed: 2,
    given: {
      file_mb: 230,
      block_mb: 64,
      replication: 3,
      racks: { r1: ['w7', 'w6', 'w3'], r2: ['w1', 'w9', 'w2'], r3: ['w4', 'w5', 'w8'] },
      writer: 'w6',
      placements: ['w3, w4, w6', 'w3, w6, w7', 'w6, w8, w9', 'w1, w6, w9'],
    },
    answer: { blocks: 4, last_block_mb: 38, storage_mb: 690, placement: 'w1, w6, w9' },
  },
  {
    seed: 3,
    given: {
      file_mb: 720,
      block_mb: 256,
      replication: 3,
      racks: { r1: ['w1', 'w2', 'w9'], r2: ['w3', 'w7', 'w8'], r3: ['w6', 'w5', 'w4'] },
      writer: 'w9',
      placements: ['w1, w7, w8', 'w3, w4, w9', 'w2, w5, w9', 'w3, w7, w9'],
    },
    answer: { blocks: 3, last_block_mb: 208, storage_mb: 2160, placement: 'w3, w7, w9' },
  },
])('keeps the hdfs-placement problem of seed $seed', async ({ seed, given, answer }) => {
  const problem = (await loadGenerator('hdfs-placement'))(seed)
  expect([problem.given, problem.answer]).toEqual([given, answer])
})

function solveRepair({ datanodes, blocks, failed, candidates, timeout_s, copy_s, next, delay_s }) {
  const rackOf = (name) => datanodes.find((datanode) => datanode.name === name).rack
  const isLive = (name) => !failed.includes(name)
  const urgent = blocks.filter(({ replicas }) => replicas.filter(isLive).length < 2)
  const from = urgent[0].replicas.find(isLive)
  const targets = candidates.filter((name) => isLive(name) && rackOf(name) !== rackOf(from))
  expect([urgent.length, targets.length]).toEqual([1, 1])
  const survives = next !== from || delay_s > timeout_s + copy_s
  return {
    answer: { block: urgent[0].id, from, to: targets[0], survives },
    parts: [urgent[0].id, from, targets[0], survives ? 'Yes' : 'No'],
  }
}

testProblemType('hdfs-repair', solveRepair, (problem) => {
  const target = problem.parts[2]
  const reasons = wrongValuesFor(target).map((name) => target.diagnose(name).replace(String(name), ''))
  expect([reasons.length, new Set(reasons).size]).toEqual([3, 3])
  expectHeadlinesShown(problem)
})

it('keeps the hdfs-repair problem of seed 6', async () => {
  expect((await loadGenerator('hdfs-repair'))(6)).toMatchObject({
    given: { failed: ['w4', 'w5'], timeout_s: 15, copy_s: 15, next: 'w2', delay_s: 25 },
    answer: { block: 'blk_1', from: 'w2', to: 'w6', survives: false },
  })
})
