/** @module-tag slow */
import { mean, pairs } from 'd3-array'
import { describe, expect, test } from 'vitest'
import { sentenceToText } from '../../../src/engine/record/stepNote.ts'
import { simulate } from '../../../src/engine/run/simulation.ts'
import {
  describeLiveNamenode,
  describeLossInSandbox,
  listLiveFileCaptions,
} from '../../../src/labs/hdfs/live/describeNamenode.ts'
import { buildHdfsViewModel } from '../../../src/labs/hdfs/model/hdfsViewModel.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { explainRecordedRun } from '../../../src/narration/story/explainRun.ts'
import { LIVE_TOPICS } from '../../../src/page-models/live/startLiveSession.ts'
import { sampleOf } from '../../support/inputCount.ts'
import { changeLiveSettings, startLive, watchLive } from '../../support/liveSystems.ts'
import { read, recorded } from '../../support/scenarios.ts'

const SOLUTIONS = {
  quorum: { w: 2, r: 4 },
  chord: { churn: 30, period: 5, fingers: 4 },
  mesos: { load: 75, task: 30 },
  'mesos-large': { rule: 1, minimum: 3, task: 15 },
  mapreduce: { workers: 10, backups: 1 },
  hdfs: { replicas: 3, timeout: 24 },
}
const areGoalsMet = ({ goals }) => goals.every((status) => status === 'met')

describe.each(Object.keys(LIVE_TOPICS))('%s', (id) => {
  test.each(sampleOf([1, 2, 3]))(
    'with seed %i, the starting settings miss the goals and the solution meets them',
    async (seed) => {
      const session = await startLive(id, `seed=${seed}`)
      expect(watchLive(id, session, 120).filter(areGoalsMet)).toEqual([])
      changeLiveSettings(session, SOLUTIONS[id])
      watchLive(id, session, 60)
      expect(mean(watchLive(id, session, 120), areGoalsMet)).toBeGreaterThan(0.5)
    },
  )

  test('it works again after every node has crashed and recovered', async () => {
    const session = await startLive(id)
    changeLiveSettings(session, SOLUTIONS[id])
    const { nodes } = session.snapshot()
    for (let i = 0; i < 100; i++) {
      // Some nodes join or recover on their own.
      for (const node of session.snapshot().nodes) session.changeNode('down', node.id)
      expect(watchLive(id, session, 1).some(areGoalsMet)).toBe(false)
    }
    for (const node of nodes) session.changeNode('up', node.id)
    // MapReduce has the goal that a worker stays slow.
    if (id === 'mapreduce') session.changeNode('slow')
    expect(watchLive(id, session, 300).some(areGoalsMet)).toBe(true)
  })
})

test.each([
  ['quorum', 'w=3&r=3'],
  ['quorum', 'n=1'],
  ['chord', 'period=10'],
  ['chord', 'churn=30&period=5'],
  ['mesos', 'task=30'],
  ['hdfs', 'replicas=3&timeout=3'],
  ['hdfs', 'replicas=3&timeout=6'],
  ['hdfs', 'replicas=3&timeout=12'],
  ['hdfs', 'replicas=3&timeout=48'],
  ['hdfs', 'replicas=2&timeout=24'],
  ['hdfs', 'replicas=2&timeout=3'],
  ['hdfs', 'replicas=2&timeout=6'],
  ['mesos', 'load=50'],
  ['mesos-large', 'rule=0&minimum=3&task=15'],
  ['mesos-large', 'rule=2&minimum=3&task=15'],
  ['mesos-large', 'rule=1&minimum=1&task=15'],
  ['mesos-large', 'rule=1&minimum=1&task=1'],
  ['mesos-large', 'rule=1&minimum=3&task=120'],
  ['mapreduce', 'backups=1'],
  ['mapreduce', 'workers=12&backups=1'],
])('%s: the obvious settings %s miss a goal', async (id, url) => {
  expect(watchLive(id, await startLive(id, url), 60).filter(areGoalsMet)).toEqual([])
})

test('the MapReduce figure keeps the previous job when a new job starts', async () => {
  const figures = watchLive('mapreduce', await startLive('mapreduce'), 40).map(({ figure }) => figure)
  const start = figures.findIndex(({ jobNumber }) => jobNumber > figures[0].jobNumber)
  expect(figures[start].previous).toEqual(figures[start - 1].attempts)
})

test('in Mesos, the wait grows with the load and with the task length', async () => {
  const waitAt = async (url) => mean((await startLive('mesos', url)).snapshot().series.wait)
  for (const urls of [
    ['load=25', 'load=75', 'load=100'],
    ['task=15', 'task=60', 'task=240'],
  ]) {
    const waits = await Promise.all(urls.map(waitAt))
    expect(waits).toEqual(waits.toSorted((a, b) => a - b))
  }
})

test('the Mesos figure has the dominant shares of the tasks that it draws', async () => {
  const { tasks, dominantShares } = (await startLive('mesos', 'task=30&burst=1')).snapshot().figure
  const countOf = (name) => tasks.filter(({ framework }) => framework === name).length
  expect(countOf('Pregel')).toBeGreaterThan(0)
  expect(dominantShares.Hadoop).toBeCloseTo(countOf('Hadoop') / 24)
  expect(dominantShares.Pregel).toBeCloseTo((3 * countOf('Pregel')) / 48)
})

test('the run of a slow job names the straggler', async () => {
  const scenario = read((await startLive('mapreduce')).snapshot().incident.scenario)
  const protocol = getLoadedProtocol(scenario.lab)
  const { keySteps } = explainRecordedRun(protocol, scenario, recorded(protocol, scenario))
  expect(keySteps.at(-1).headline).toContain('w3')
  expect(keySteps.map(({ headline }) => headline)).toMatchSnapshot()
})

test('the MapReduce gauges have values even if no job ever finishes', async () => {
  const { series } = (await startLive('mapreduce', 'workers=4&crashes=4')).snapshot()
  expect(series.jobTime.at(-1)).toBeGreaterThan(300)
  expect(series.repeated.at(-1)).toBeGreaterThan(20)
})

test('in the replay of a lost block, the sentence and the figure give the same time between the failures', async () => {
  const incidents = watchLive('hdfs', await startLive('hdfs'), 200).flatMap(({ incident }) => incident?.scenario ?? [])
  const gaps = new Map(incidents.map((document) => [document.beats[2].claim.match(/(\d+) s after/)?.[1], document]))
  gaps.delete(undefined)
  expect(gaps.size).toBeGreaterThan(1)
  for (const [gap_s, document] of gaps) {
    const scenario = read(document)
    const recording = recorded(getLoadedProtocol(scenario.lab), scenario)
    const silencesAt = (step: number) =>
      buildHdfsViewModel(recording.frame(step), scenario.config).datanodes.flatMap(({ isUp, silent_s }) =>
        isUp ? [] : silent_s,
      )
    const [atCrash] = silencesAt(recording.steps.findLast(({ kind }) => kind === 'crash').index)
    const [first, second] = silencesAt(recording.length)
    expect([atCrash, first - second]).toEqual([Number(gap_s), Number(gap_s)])
  }
})

test('with the starting settings, HDFS offers losses that the timeout caused, and keeps each for a window', async () => {
  const incidents = watchLive('hdfs', await startLive('hdfs'), 100).map(({ incident }) => incident)
  for (const { scenario } of incidents) expect(scenario.beats[2].claim).toMatch(/\d+ s after/)
  const times = [...new Set(incidents.map(({ at_s }) => at_s))]
  expect(times.length).toBeGreaterThan(1)
  for (const [a, b] of pairs(times)) expect(b - a).toBeGreaterThanOrEqual(LIVE_TOPICS.hdfs.window_s)
})

test('HDFS marks a lost block only on datanodes that are down', async () => {
  const conditions = watchLive('hdfs', await startLive('hdfs'), 60).flatMap(({ figure, nodes }) =>
    figure.blocks.flatMap(({ lostOn }) => lostOn.map((name) => nodes.find(({ id }) => id === name).condition)),
  )
  expect(new Set(conditions)).toEqual(new Set(['down']))
})

test('in the HDFS sandbox, the namenode waits and copies after a crash, and the datanode returns empty', async () => {
  const session = await startLive('hdfs', 'replicas=3&timeout=12&failures=0')
  const watch = (seconds) =>
    Array.from({ length: seconds }, () => {
      session.advance(1)
      return session.snapshot().figure
    })
  const storiesOf = (figures) => [...new Set(figures.map((figure) => describeLiveNamenode(figure, 12)))]
  expect(storiesOf(watch(300))).toEqual(['gets a heartbeat from every datanode'])
  session.changeNode('down', 'w4')
  expect(storiesOf([session.snapshot().figure])).toEqual(['has not noticed the failure yet'])
  const figures = watch(62)
  expect(storiesOf(figures)).toEqual([
    'gets no heartbeat from w4, and waits up to 12 s',
    'orders copies of blk_1, blk_2 and blk_5',
    'has marked w4 dead',
    'gets a heartbeat from every datanode',
  ])
  expect(figures.at(-1).datanodes[3].status).toBe('new')
  for (const { holders } of figures.at(-1).blocks) expect([holders.length, holders.includes('w4')]).toEqual([3, false])
  for (const node of figures.at(-1).blocks[0].holders) session.changeNode('down', node)
  expect(watch(500).every(({ blocks }) => blocks[0].isLost)).toBe(true)
  expect(sentenceToText(session.snapshot().sentence)).toMatch(
    /^You crashed datanode w\d and crashed datanode w\d\. A crash destroys the disk, and the datanode returns empty after 60 s\.$/,
  )
})

const watchEachSecond = (session, seconds: number) =>
  Array.from({ length: seconds }, () => {
    session.advance(1)
    return session.snapshot()
  })

test('the HDFS sandbox confirms a loss at once, but its namenode learns of it only after the timeout', async () => {
  const session = await startLive('hdfs', 'replicas=3&timeout=12&failures=0')
  const { figure } = session.snapshot()
  expect(describeLossInSandbox(figure)).toBeUndefined()
  for (const node of figure.blocks[0].holders) session.changeNode('down', node)
  const figures = watchEachSecond(session, 50).map(({ figure }) => figure)
  expect(describeLossInSandbox(figures[2])).toMatch(/^You have lost blk_1/)
  expect(describeLiveNamenode(figures[8], 12)).toMatch(/^gets no heartbeat/)
  expect(describeLiveNamenode(figures[49], 12)).toMatch(/^cannot repair blk_1/)
})

test('while the HDFS gauge counts a loss, the figure shows the lost block or its replacement', async () => {
  const snapshots = watchEachSecond(await startLive('hdfs'), 600).filter(({ series }) => series.lost.at(-1) > 0)
  expect(snapshots.length).toBeGreaterThan(0)
  for (const { figure } of snapshots)
    expect(figure.blocks.some(({ isLost }) => isLost) || listLiveFileCaptions(figure)[0].startsWith('lost')).toBe(true)
})

test.each([
  ['replicas=2&timeout=48&failures=0', { failures: 1 }],
  ['replicas=3&timeout=24', { timeout: 48 }],
  ['replicas=3&timeout=24', { timeout: 12 }],
])('HDFS with %s never meets its goals after the losing change %j, whenever it comes', async (url, change) => {
  for (let delay_s = 0; delay_s < 150; delay_s += 25) {
    const session = await startLive('hdfs', url)
    session.advance(delay_s)
    changeLiveSettings(session, change)
    expect(watchLive('hdfs', session, 30).filter(areGoalsMet), `after ${delay_s} s`).toEqual([])
  }
})

test.each(['replicas=1', 'replicas=2', 'replicas=3&timeout=24', 'replicas=5&timeout=96'])(
  'with %s, turning on automatic failures starts one round with a restart and three failed disks',
  async (url) => {
    const session = await startLive('hdfs', `${url}&failures=0`)
    for (const failures of [1, 0, 1]) changeLiveSettings(session, { failures })
    const outages = pairs(watchEachSecond(session, 150)).flatMap(([before, { figure }]) =>
      figure.datanodes.filter(({ status }, i) => status !== before.figure.datanodes[i].status),
    )
    expect(outages.map(({ status }) => status).filter((status) => !['up', 'new'].includes(status))).toEqual([
      'restarting',
      'failed',
      'failed',
      'failed',
    ])
  },
)

test.each([
  ['', 'orders copies', 'finds w4 empty'],
  ['&timeout=96', 'finds w4 empty, and orders copies', 'dead'],
])('after a crash with the settings %j, the namenode %s', async (url, expected, unexpected) => {
  const session = await startLive('hdfs', `failures=0${url}`)
  session.changeNode('down', 'w4')
  const snapshots = watchEachSecond(session, 120)
  const stories = snapshots.map(({ figure, settings }) => describeLiveNamenode(figure, settings.timeout)).join()
  expect(snapshots.some(({ figure }) => figure.datanodes[3].isMarkedDead)).toBe(url === '')
  expect(stories).toContain(expected)
  expect(stories).not.toContain(unexpected)
})

test('while the HDFS namenode is down, no block is repaired and no timeout runs', async () => {
  const session = await startLive('hdfs', 'replicas=3&timeout=12&failures=0')
  const storiesOf = (seconds: number) => [
    ...new Set(watchEachSecond(session, seconds).map(({ figure }) => describeLiveNamenode(figure, 12))),
  ]
  const replicaCounts = () => new Set(session.snapshot().figure.blocks.map(({ holders }) => holders.length))
  session.changeNode('down', 'namenode')
  expect(sentenceToText(session.snapshot().sentence)).toMatch(/^You crashed the namenode\./)
  session.changeNode('down', 'w4')
  expect(storiesOf(30)).toEqual(['is down, so reads and repair stop'])
  expect(replicaCounts()).toEqual(new Set([2, 3]))
  session.changeNode('up', 'namenode')
  expect(session.snapshot().figure.datanodes[3].silent_s).toBe(0)
  expect(storiesOf(25).slice(0, 2)).toEqual([
    'has restarted, and waits for block reports',
    expect.stringMatching(/^orders copies/),
  ])
  expect(replicaCounts()).toEqual(new Set([3]))
})

test('the crash of a rack is one change, and also destroys the disk of a restarting datanode', async () => {
  const session = await startLive('hdfs', 'replicas=3&timeout=24')
  session.advance(15)
  const { rack } = session.snapshot().figure.datanodes.find(({ status }) => status === 'restarting')
  session.changeNode('down', rack)
  session.changeNode('down', rack)
  const { figure, marks, sentence } = session.snapshot()
  const members = figure.datanodes.filter((datanode) => datanode.rack === rack)
  expect(members.map(({ status }) => status)).toEqual(['failed', 'failed', 'failed'])
  for (const { name } of members) expect(figure.blocks.flatMap(({ holders }) => holders)).not.toContain(name)
  expect(marks.map(({ label }) => label)).toEqual([`Rack ${rack} down`])
  expect(sentenceToText(sentence)).toBe(
    `You crashed rack ${rack}. All three of its disks are destroyed, so only the replicas in the other rack survive.`,
  )
})

const numbersIn = (text) => text.match(/\d+/g).map(Number)

/** For each topic: settings that cause incidents, and a check that a run's result has the failure in the text. */
const INCIDENTS = {
  quorum: [
    'w=1',
    (text, { operations }) => {
      const [returned, written] = numbersIn(text)
      expect(operations.at(-2)).toMatchObject({ do: 'put', value: `v${written}`, status: 'ok' })
      expect(operations.at(-1)).toMatchObject({ do: 'get', value: `v${returned}`, outcome: 'stale' })
    },
  ],
  chord: [
    '',
    (text, { operations, nodes }) => {
      const [key, owner, reached] = numbersIn(text)
      expect(operations.at(-1)).toMatchObject({ key, owner: reached, value: null })
      expect(nodes.find(({ id }) => id === owner).keys).toHaveProperty(String(key))
    },
  ],
  mesos: [
    '',
    (text, { tasks }) => {
      const starts = tasks.filter(({ framework }) => framework === 'Pregel').map(({ started_us }) => started_us / 1e6)
      // The job arrives after 1 s, and the run's offers take up to one allocation interval.
      expect(Math.abs(Math.max(...starts) - 1 - numbersIn(text)[0])).toBeLessThan(2.5)
    },
  ],
  mapreduce: [
    'crashes=1',
    // The live system also counts the time to write the input.
    (text, { makespan_us }) => expect(Math.abs(makespan_us / 1e6 - numbersIn(text)[1])).toBeLessThan(1.5),
  ],
  hdfs: [
    '',
    (text, { reads, blocks }) => {
      expect(reads).toMatchObject([{ why: expect.any(String) }])
      expect(blocks[0].replicas).toHaveLength(2)
      expect(blocks[0].replicas.toSorted()).toEqual(text.match(/w\d+/g).toSorted())
    },
  ],
}

test.each(Object.entries(INCIDENTS))(
  '%s: an incident opens as a run with the same failure',
  async (id, [url, check]) => {
    const snapshots = watchLive(id, await startLive(id, url), 200)
    const incidents = new Map(
      snapshots.flatMap(({ incident }) => (incident ? [[incident.text, incident.scenario]] : [])),
    )
    expect(incidents.size).toBeGreaterThan(1)
    for (const [text, document] of [...incidents].slice(0, 8)) {
      const scenario = read(document)
      const protocol = getLoadedProtocol(scenario.lab)
      check(text, simulate(protocol, scenario))
      const { keySteps } = explainRecordedRun(protocol, scenario, recorded(protocol, scenario))
      expect(keySteps.length).toBeGreaterThan(2)
      // A written key step is dropped if its checks fail.
      if (document.beats) expect(keySteps.map(({ label }) => label)).toEqual(document.beats.map(({ label }) => label))
    }
  },
)
