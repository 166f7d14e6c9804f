import { cross } from 'd3-array'
import { expect, test } from 'vitest'
import { evaluateTaskOnPage } from '../../../src/engine/lecture/task.ts'
import {
  computeLiveHdfsPageResults,
  concludeFailureRound,
  FAILURE_ROUND_LENGTH_s,
  FAILURE_ROUND_SLIDERS,
  failureRoundUrlCodec,
  listFailureOutcomes,
  recordFailureRound,
} from '../../../src/page-models/hdfs/live/failureRound.ts'
import { publicLecture } from '../../support/lectures.ts'

const BEST = { replicas: 3, timeout: 24, racks: 2, standby: 'on' } as const
const [{ at, task }, withoutStandby] = (await publicLecture('chapter-hdfs')).sections.at(-1).stops.at(-1).beats

test.each([
  [{ timeout: 12 }, ['Copies wasted', 'Repaired', 'Repaired', 'Repaired', 'Repaired'], undefined],
  [{ racks: 1 }, ['No waste', 'Data lost'], 'every block, because *all replicas were in one rack'],
  [{ timeout: 48 }, ['No waste', 'At risk', 'Data lost'], 'too late'],
  [{ replicas: 2 }, ['No waste', 'Repaired', 'Repaired', 'Data lost'], 'same moment'],
  [{ standby: 'off' }, ['No waste', 'Repaired', 'Repaired', 'At risk', 'Data lost'], 'no namenode'],
  [{}, ['No waste', 'Repaired', 'Repaired', 'Repaired', 'Repaired'], 'outlived'],
])('the best design with the change %j has the outcomes %j', (change, expected, headline) => {
  const settings = { ...BEST, ...change }
  const frames = recordFailureRound(settings)
  expect(listFailureOutcomes(frames, FAILURE_ROUND_LENGTH_s).flatMap((outcome) => outcome?.text ?? [])).toEqual(
    expected,
  )
  expect(concludeFailureRound(frames, settings)?.headline).toEqual(headline && expect.stringContaining(headline))
})

test('a design with a spare replica has no conclusion', () => {
  const settings = { ...BEST, replicas: 4 }
  expect(concludeFailureRound(recordFailureRound(settings), settings)).toBeUndefined()
})

test.each([
  [{ replicas: 3, timeout: 3 }, [false, false, false], 'No timeout can help'],
  [{ replicas: 4 }, [true, true, true], ''],
  [{ replicas: 4, timeout: 12 }, [true, false, true], 'restart of w2'],
  [{ replicas: 5 }, [true, true, false], 'fewer replicas'],
  [{ standby: 'on' }, [false, true, false], 'has a standby'],
])('without a standby, the change %j meets the goals %j', async (change, expected, reason) => {
  const settings = { ...BEST, standby: 'off', ...change, round: FAILURE_ROUND_LENGTH_s }
  const results = await computeLiveHdfsPageResults(failureRoundUrlCodec.format(settings))
  const verdicts = evaluateTaskOnPage(withoutStandby.task.goals, results)
  expect(verdicts.map(({ met }) => met)).toEqual(expected)
  expect(verdicts.map((verdict) => verdict.reason).join()).toContain(reason)
})

test('without a standby, four replicas survive three disk failures and over a minute without reads', () => {
  const settings = { ...BEST, replicas: 4, standby: 'off' }
  const frames = recordFailureRound(settings)
  const outage = frames.filter(({ figure }) => ['down', 'safeMode'].includes(figure.namenode))
  const failed = outage.flatMap(({ figure }) => figure.datanodes.filter(({ status }) => status === 'failed'))
  expect(outage.length).toBeGreaterThan(60)
  const earlier = outage[0].figure.datanodes.filter(({ isMarkedDead }) => isMarkedDead).map(({ name }) => name)
  expect([...new Set(failed.map(({ name }) => name))].filter((name) => !earlier.includes(name))).toEqual([
    'w3',
    'w5',
    'w6',
  ])
  expect(concludeFailureRound(frames, settings).headline).toContain('still at risk')
})

test('a round reveals no outcome early', () => {
  const kinds = listFailureOutcomes(recordFailureRound(BEST), 40).map((outcome) => outcome?.kind)
  expect(kinds).toEqual(['passed', 'pending', undefined, undefined, undefined])
})

test('each correction of the first design gets further, and a round stops at its first loss', () => {
  let settings = failureRoundUrlCodec.read(at)
  const firstLosses = [{}, { racks: 2 }, { timeout: 24 }, { replicas: 3 }].map((change) => {
    settings = { ...settings, ...change }
    const frames = recordFailureRound(settings)
    expect(frames.findIndex(({ lost }) => lost.length > 0)).toBe(frames.length - 1)
    return frames.length - 1
  })
  expect(firstLosses).toEqual([37, 76, 115, 157])
})

test('the last task has one solution, and explains every loss truthfully', { tags: ['slow'] }, async () => {
  const [replicaStops, timeoutStops] = FAILURE_ROUND_SLIDERS.map(({ stops }) => stops)
  const solutions = []
  for (const [replicas, timeout, racks, standby] of cross(replicaStops, timeoutStops, [1, 2], ['off', 'on'])) {
    const settings = { replicas, timeout, racks, standby }
    const evaluate = async (round) =>
      evaluateTaskOnPage(
        task.goals,
        await computeLiveHdfsPageResults(failureRoundUrlCodec.format({ ...settings, round })),
      )
    expect((await evaluate(0)).filter(({ met, reason }) => met || reason)).toEqual([])
    const verdicts = await evaluate(FAILURE_ROUND_LENGTH_s)
    const [loss, waste] = verdicts
    if (verdicts.every(({ met }) => met)) solutions.push(settings)
    expect(waste.met).toBe(timeout >= 24 || replicas === 1)
    if (loss.met) continue
    const frames = recordFailureRound(settings)
    const { namenode, blocks } = frames.at(-1).figure
    const lastHolders = blocks.filter(({ isLost }) => isLost).map(({ lostOn }) => lostOn.join())
    const getsFurther = (change) => recordFailureRound({ ...settings, ...change }).length > frames.length
    const facts = {
      'all six datanodes': () => lastHolders.length === 6 && racks === 1,
      'the only replica': () => lastHolders.every((nodes) => /^w[123]$/.test(nodes)),
      'on w3 and w5': () => lastHolders.every((nodes) => /^w3,(w4,)?w5$/.test(nodes)) && getsFurther({ replicas: 3 }),
      'the timeout delayed': () => getsFurther({ timeout: 24 }),
      'still restarting when w6': () =>
        namenode === 'down' && lastHolders.every((nodes) => nodes.endsWith('w6')) && getsFurther({ standby: 'on' }),
    }
    const [, isTrue] = Object.entries(facts).find(([words]) => loss.reason.includes(words))
    expect(isTrue(), `${JSON.stringify(settings)}: ${loss.reason}`).toBe(true)
  }
  expect(solutions).toEqual([BEST])
})
