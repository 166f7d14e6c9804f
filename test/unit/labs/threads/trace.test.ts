import { expect, test } from 'vitest'
import { buildThreadsViewModel } from '../../../../src/labs/threads/model/threadsViewModel.ts'
import { listExecutedThreadLines } from '../../../../src/labs/threads/model/traceRows.ts'
import { narratedThreadsProtocol } from '../../../../src/narration/threads/protocol.ts'
import { publicScenario, recorded } from '../../../support/scenarios.ts'

const recording = recorded(narratedThreadsProtocol, publicScenario('threads-counter'))
const rowsAt = (step: number, count = 10) =>
  listExecutedThreadLines(buildThreadsViewModel(recording.frame(step)), count).map(({ number, thread, watched }) => [
    number,
    thread,
    watched,
  ])

test('the trace of the lost update shows two writes that both leave the counter at 1', () => {
  expect(rowsAt(recording.length)).toEqual([
    [1, 'A', 0],
    [2, 'B', 0],
    [3, 'A', 0],
    [4, 'A', 1],
    [5, 'B', 1],
    [6, 'B', 1],
  ])
})

test('the trace has no line from after the frame, and keeps the latest lines that fit', () => {
  expect(rowsAt(0)).toEqual([])
  expect(rowsAt(12, 2)).toEqual([
    [3, 'A', 0],
    [4, 'A', 1],
  ])
})
