import { describe, expect, test } from 'vitest'
import type { Recording } from '../../../../src/engine/record/recording.ts'
import { buildTaskTimelineBars, listMapReduceTimelineLanes } from '../../../../src/labs/mapreduce/timeline/taskBars.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { arrivalStep, milestoneStep, type RecordedJob, recordJob, runOf, stepWhere } from './support.ts'

const all = ({ recording }: RecordedJob) => buildTaskTimelineBars(recording as Recording<unknown>, recording.length)

describe('the bars of the timeline', () => {
  const wordCount = runOf('mapreduce-word-count')
  const failing = runOf('mapreduce-worker-fails')
  const slow = runOf('mapreduce-slow-worker')

  test('the lanes are the workers', () => {
    expect(listMapReduceTimelineLanes(wordCount.recording as Recording<unknown>)).toEqual([
      'w1',
      'w2',
      'w3',
      'w4',
      'w5',
      'w6',
    ])
  })

  test('a bar spans the steps from the start of its task to its end', () => {
    const m1 = all(wordCount).find(({ id }) => id.includes('m1'))
    expect(m1).toMatchObject({ address: 'w2', tone: 'plain' })
    expect(m1?.from).toBe(arrivalStep(wordCount, 'assignMap', ({ task }) => task === 1))
    const ended = stepWhere(wordCount, (step) => step.kind === 'timer' && step.node === 'w2' && step.sent.length > 0)
    expect(m1?.to).toBe(ended)
  })

  test('reduce tasks have the color of their partition', () => {
    const reduces = all(wordCount).filter(({ id }) => id.includes(' r'))
    expect(reduces.map(({ shortLabels, tone }) => [shortLabels.at(-1), tone])).toEqual([
      ['r0', 'cat-1'],
      ['r1', 'cat-2'],
      ['r2', 'cat-3'],
    ])
  })

  test('a map task that is rerun is labeled as a rerun', () => {
    const again = all(failing).filter(({ id }) => id.includes('m2'))
    expect(again.map(({ address, tone }) => [address, tone])).toEqual([
      ['w3', 'plain'],
      ['w4', 'again'],
    ])
    expect(again.map(({ label }) => label)).toMatchInlineSnapshot(`
      [
        "Map task 2",
        "Map task 2 rerun",
      ]
    `)
  })

  test('a backup task and a slow attempt are labeled, and a killed attempt ends at that step', () => {
    const m3 = all(slow).filter(({ id }) => id.includes('m3'))
    expect(m3.map(({ address, tone }) => [address, tone])).toEqual([
      ['w4', 'plain'],
      ['w5', 'again'],
    ])
    expect(m3.map(({ label }) => label)).toMatchInlineSnapshot(`
      [
        "Map task 3, slow",
        "Map task 3 backup",
      ]
    `)
    expect(m3[0]?.to).toBe(arrivalStep(slow, 'kill'))
  })

  test('a task whose worker crashes is shown as failed, and ends at the crash', { tags: ['slow'] }, () => {
    const scenario = publicScenario('mapreduce-word-count')
    const crashed = recordJob({
      ...scenario,
      actions: [...scenario.actions, { do: 'crash', node: 'w1', at_ms: 2000, mark: 'w1 crashes' }],
    })
    const m0 = all(crashed).filter(({ id }) => id.includes('m0'))
    expect(m0[0]).toMatchObject({ address: 'w1', tone: 'failed', to: milestoneStep(crashed, 'w1 crashes') })
    expect(m0[1]).toMatchObject({ tone: 'again' })
  })

  test('rerunning a map task after the barrier adds a second milestone for the finished map phase', () => {
    const scenario = publicScenario('mapreduce-word-count')
    const { recording } = recordJob({
      ...scenario,
      actions: [...scenario.actions, { do: 'crash', node: 'w2', at_step: 94 }],
    })
    const marks = recording.steps.flatMap(({ milestone }) =>
      milestone?.kind.startsWith('mapsDone') ? [milestone.kind] : [],
    )
    expect(marks).toEqual(['mapsDone', 'mapsDoneAgain'])
  })

  test('a growing recording gives the same bars as a complete recording', () => {
    const { recording } = failing
    const fresh = recording.prefix(recording.length) as Recording<unknown>
    for (let length = 0; length <= recording.length; length += 7) buildTaskTimelineBars(fresh, length)
    expect(buildTaskTimelineBars(fresh, recording.length)).toEqual(all(failing))
  })
})
