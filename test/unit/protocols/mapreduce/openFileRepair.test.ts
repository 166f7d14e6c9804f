import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { read } from '../../../support/scenarios.ts'
import { hdfs, write } from './hdfsSupport.ts'
import { messagesOf, record, resultOf, workerAt } from './support.ts'

const stepsWithFact = (recording, kind: string) =>
  recording.steps.filter(({ facts }) => facts.some((fact) => fact.kind === kind))

const copiesOf = (recording) => messagesOf(recording).filter(({ message }) => message.kind === 'copy')

/** Counts the running datanodes that store a block after a step. */
const countReplicas = (recording, step: number, block: string) =>
  ['w1', 'w2', 'w3', 'w4', 'w5', 'w6'].filter(
    (name) => recording.frame(step).status(name) === 'up' && workerAt(recording, step, name).blocks[block],
  ).length

test('the finished block of a crashed writer is repaired at once, and the last block after the lease', () => {
  const recording = record(read(JSON.parse(readFileSync('test/cases/open-file-repair.json', 'utf8'))))
  const recovery = recording.steps.find(({ kind }) => kind === 'recover').index
  expect(['blk_1', 'blk_2'].map((block) => countReplicas(recording, recovery - 1, block))).toEqual([3, 2])
  expect(stepsWithFact(recording, 'fullyReplicated').filter(({ index }) => index < recovery)).toEqual([])
  const end = recording.steps.length
  expect(['blk_1', 'blk_2'].map((block) => countReplicas(recording, end, block))).toEqual([3, 3])
})

const LONG_WRITE = { ...write('log', 40e6), at_ms: 0 }

test('a file keeps the replicas that were made while it was open', () => {
  const scenario = hdfs([LONG_WRITE, { do: 'crash', node: 'd0', at_ms: 1500 }])
  const recording = record(scenario)
  const [closed] = stepsWithFact(recording, 'fileClosed')
  const copies = copiesOf(recording).filter(({ message }) => Object(message).block === 'blk_1')
  expect(copies).toHaveLength(1)
  expect(copies[0].sentStep).toBeLessThan(closed.index)
  expect(resultOf(scenario).properties).toMatchObject({ BlocksReplicated: 'holds' })
})

test('a write without faults needs no repair', () => {
  expect(copiesOf(record(hdfs([LONG_WRITE])))).toEqual([])
})
