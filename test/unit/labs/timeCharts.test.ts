import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { evaluateTaskInRun } from '../../../src/engine/lecture/task.ts'
import { PipelineRaceChart } from '../../../src/labs/hdfs/diagrams/PipelineRaceChart.tsx'
import { buildRepairHistory } from '../../../src/labs/hdfs/model/repairHistory.ts'
import { hasCompletePipeline } from '../../../src/labs/hdfs/model/tradeOffs.ts'
import { listDiagramToggles } from '../../../src/labs/mapreduce/diagrams/diagramToggles.ts'
import { buildTaskScheduleChart } from '../../../src/labs/mapreduce/diagrams/taskScheduleChart.ts'
import { buildOfferTimeChart } from '../../../src/labs/mesos/layout/offerTimeChart.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { TimeChart } from '../../../src/ui/diagram/TimeChart.tsx'
import type { TimeChartRow } from '../../../src/ui/diagram/timeChartRows.ts'
import { publicLecture } from '../../support/lectures.ts'
import { publicScenario } from '../../support/scenarios.ts'
import { mesosScenario } from '../protocols/mesos/support.ts'
import { milestoneStep, recordJob, runOf } from './mapreduce/support.ts'
import { publicRun, recordedMesos } from './mesos/support.ts'

const size = { width: 1366, height: 552 }
const openedAt = (recording, cursor = recording.length, scenario?) =>
  ({ recording, scenario, frame: recording.frame(cursor) }) as never
const rowsOf = (chart): TimeChartRow[] => chart.props.rows
const looksOf = ({ bars }: TimeChartRow) => bars.map(({ look }) => look)

test('the repair chart shows a crash, the wait and the copy, and nothing after the current step', () => {
  const { recording, config } = runOf('mapreduce-hdfs-silent')
  const blocksAt = (cursor: number) => buildRepairHistory(recording.frame(cursor), recording, config.timeout_s).blocks
  const [repaired] = blocksAt(recording.length)
  const [wait] = repaired.repairs
  const copy = repaired.repairs.find(({ look }) => look !== 'plain')
  expect(repaired.failures).toMatchObject([
    { datanode: 'w1', at_s: wait.from_s, isRestart: false },
    { datanode: 'w3', isRestart: true },
  ])
  expect(wait.labels[0]).toBe(`Timeout: ${config.timeout_s} s`)
  expect(copy).toMatchObject({ from_s: wait.to_s, labels: ['Wasted copy', 'Wasted'] })
  const beforeCrash = recording.steps.findIndex(({ kind }) => kind === 'crash')
  expect(blocksAt(beforeCrash).flatMap(({ failures, repairs }) => [...failures, ...repairs])).toEqual([])
})

test.each([
  [6, ['2 live replicas', '2 live replicas'], 1],
  [9, ['2 live replicas', '2 live replicas'], 1],
  [30, ['No live replica: lost', '2 live replicas'], 0],
  [27, ['2 live replicas', '2 live replicas'], 0],
  [12, ['2 live replicas', '2 live replicas'], 0],
  [33, ['No live replica: lost', '2 live replicas'], 0],
  [36, ['No live replica: lost', '2 live replicas'], 0],
])(
  'in the chapter, a timeout of %i s ends with %j and wastes %i copies',
  { tags: ['slow'] },
  async (timeout_s, counts, wasted) => {
    const stops = (await publicLecture('chapter-hdfs')).sections.flatMap((section) => section.stops)
    const { scenario } = stops.find(({ title }) => title === 'Choose the timeout')
    const { recording } = recordJob({ ...scenario, config: { ...scenario.config, timeout_s } })
    const { blocks } = buildRepairHistory(recording.frame(recording.length), recording, timeout_s)
    expect(blocks.map((block) => block.counts.at(-1).labels[0])).toEqual(counts)
    const bars = blocks.flatMap(({ repairs }) => repairs)
    expect(bars.filter(({ labels }) => labels[0] === 'Wasted copy')).toHaveLength(wasted)
    expect(blocks[1].counts.filter(({ labels }) => labels.includes('3 live'))).toHaveLength(wasted)
    const failures = blocks.map((block) => block.failures.map(({ datanode, isRestart }) => `${datanode} ${isRestart}`))
    expect(failures).toEqual([['w1 false', 'w4 false'], ['w5 true']])
    // The first wait spans the timeout, to within a second, and the bars of a lane never overlap.
    const { repairs } = blocks[0]
    expect(Math.abs(repairs[0].to_s - repairs[0].from_s - timeout_s)).toBeLessThanOrEqual(1)
    expect(repairs.filter((bar, i) => i > 0 && bar.from_s < repairs[i - 1].to_s)).toEqual([])
  },
)

test('the goals of the timeout task agree with its chart for every value of the slider', {
  tags: ['slow'],
}, async () => {
  const stops = (await publicLecture('chapter-hdfs')).sections.flatMap((section) => section.stops)
  const { scenario, beats } = stops.find(({ title }) => title === 'Choose the timeout')
  const { goals, settings } = beats.at(-1).task
  for (const timeout_s of settings[0].values) {
    const attempt = { ...scenario, config: { ...scenario.config, timeout_s } }
    const { recording } = recordJob(attempt)
    const chart = JSON.stringify(buildRepairHistory(recording.frame(recording.length), recording, timeout_s))
    expect(
      evaluateTaskInRun(goals, getLoadedProtocol('mapreduce'), attempt, 10_000).map(({ met }) => met),
      `${timeout_s} s`,
    ).toEqual([!chart.includes('No live replica'), !chart.includes('Wasted copy')])
  }
})

test('the pipeline is compared only after a large, remote write without a failure', async () => {
  const stops = (await publicLecture('chapter-hdfs')).sections.flatMap((section) => section.stops)
  const { scenario } = stops.find(({ title }) => title === 'Writing three replicas')
  const isOffered = (run) => listDiagramToggles(run, true).some(({ name }) => name === 'race')
  expect(
    [scenario, publicScenario('mapreduce-hdfs-write'), publicScenario('mapreduce-hdfs-read')].map(isOffered),
  ).toEqual([true, false, false])
  const { recording } = recordJob(scenario)
  const firstHop = recording.steps.findIndex(({ input }) => input?.kind === 'write' && input.route) + 1
  expect([0, firstHop, recording.length].map((step) => hasCompletePipeline(openedAt(recording, step)))).toEqual([
    false,
    false,
    true,
  ])
  const crashed = recordJob({ ...scenario, actions: [{ do: 'crash', node: 'w2' }, ...scenario.actions] })
  expect(hasCompletePipeline(openedAt(crashed.recording))).toBe(false)
})

test('the hops of a pipeline overlap, so it is almost three times as fast as three transfers by the client', async () => {
  const stops = (await publicLecture('chapter-hdfs')).sections.flatMap((section) => section.stops)
  const { recording } = recordJob(stops.find(({ title }) => title === 'Writing three replicas').scenario)
  const [pipeline, direct] = rowsOf(PipelineRaceChart({ opened: openedAt(recording), size }))
  expect(pipeline.bars.map(({ labels }) => labels[0])).toEqual(['client → w1', 'w1 → w2', 'w2 → w3'])
  expect(direct.bars[2].to_s / pipeline.bars[2].to_s).toBeCloseTo(2.9, 1)
  expect(PipelineRaceChart({ opened: openedAt(recording, 0), size })).toBeNull()
})

test.each([1, 2, 3, 4, 5, 6])(
  'with %i replicas, only the time of the direct write grows in proportion',
  async (replication) => {
    const stops = (await publicLecture('chapter-hdfs')).sections.flatMap((section) => section.stops)
    const { scenario } = stops.find(({ title }) => title === 'Writing three replicas')
    const { recording } = recordJob({ ...scenario, config: { ...scenario.config, replication } })
    expect(hasCompletePipeline(openedAt(recording))).toBe(true)
    const chart = PipelineRaceChart({ opened: openedAt(recording), size })
    const [pipeline, direct] = rowsOf(chart)
    expect(pipeline.bars.at(-1).to_s / pipeline.bars[0].to_s).toBeLessThan(1.1)
    expect(direct.bars.at(-1).to_s / pipeline.bars[0].to_s).toBeCloseTo(replication)
    // The chapter's prediction and its answer rely on these times.
    const [pipeline_s, direct_s] = [pipeline, direct].map(({ bars }) => bars.at(-1).to_s)
    expect(Math.round(pipeline_s)).toBe(3)
    if (replication === 1) expect(pipeline_s.toFixed(1)).toBe('2.7')
    if (replication === 6) expect([pipeline_s < 3, Math.round(direct_s)]).toEqual([true, 16])
    if (replication === 3) expect([pipeline_s.toFixed(1), direct_s.toFixed(1)]).toEqual(['2.8', '8.2'])
  },
)

test('a framework’s tasks run from the moment at which it accepts its offer', () => {
  const frameworks = [{ name: 'Hadoop', decision_s: 3, tasks: [{ cpus: 1, mem_gb: 1, duration_s: 5 }] }]
  const [offers, tasks] = buildOfferTimeChart(openedAt(recordedMesos(mesosScenario({ frameworks }))), {}).rows
  expect(looksOf(tasks)).toEqual(['plain', 'data'])
  expect(tasks.bars[0].labels[0]).toBe('Decides for 3 s')
  expect(tasks.bars[1].from_s).toBeCloseTo(offers.bars[0].to_s, 1)
})

test('an agent’s row shows which task refills a gap, and a waiting framework counts its declined offers', () => {
  const frameworks = [
    { name: 'Hadoop', tasks: [6, 12, 30, 30].map((duration_s) => ({ cpus: 2, mem_gb: 2, duration_s })) },
    { name: 'MPI', tasks: [{ cpus: 4, mem_gb: 4 }] },
  ]
  const scenario = mesosScenario({ agents: [{ name: 'S1', cpus: 4, mem_gb: 8 }], frameworks }, [], { until_ms: 16_000 })
  const rows = buildOfferTimeChart(openedAt(recordedMesos(scenario)), { showsTasks: true }).rows
  expect(rows.map(({ node }) => node)).toEqual(['master', 'S1', 'MPI'])
  expect(rows[0].bars.map(({ isMark }) => isMark)).toEqual([true, true])
  expect(rows[1].bars.map(({ labels, slot }) => `${labels[0]} ${slot}`)).toEqual([
    'H1: 2 CPUs 0',
    'H2: 2 CPUs 1',
    'H3: 2 CPUs 0',
    'H4: 2 CPUs 1',
  ])
  expect(rows[2].bars[0].labels[0]).toMatchInlineSnapshot(`"Waits 16 s and declines 2 offers"`)
})

test('with delay scheduling, each task has a bar for its own wait', async () => {
  const stops = (await publicLecture('chapter-mesos')).sections.flatMap((section) => section.stops)
  const { config, actions, until_ms } = stops.find(({ title }) => title === 'An offer of the wrong agent').scenario
  const opened = openedAt(recordedMesos(mesosScenario(config, actions, { until_ms })))
  const { bars } = buildOfferTimeChart(opened, { showsTasks: true }).rows.find(({ node }) => node === 'Hadoop')
  expect(bars.map(({ labels, slot }) => `${slot}: ${labels[0]}`)).toEqual(['0: H1 waits 5 s', '1: H2 waits 15 s'])
})

test('each framework’s row has its own color, and the rows of offers can be hidden', () => {
  const rows = buildOfferTimeChart(openedAt(publicRun('mesos-two-frameworks')), { showsOffers: false }).rows
  expect(rows.map(({ node, colors }) => [node, colors['--key']])).toEqual([
    ['Hadoop', 'var(--cat-3)'],
    ['MPI', 'var(--cat-2)'],
  ])
})

test('the master’s row lasts from a crash until the lost task runs again', () => {
  const rows = buildTaskScheduleChart(openedAt(runOf('mapreduce-worker-crash').recording), size.width).rows
  const again = rows.flatMap(({ bars }) => bars).find(({ labels }) => labels[0].endsWith('again'))
  expect(rows[0].bars).toMatchObject([{ to_s: again?.from_s }])
})

test('the pairs of a map task are lost with its worker’s disk, and written again on another disk', () => {
  const rows = buildTaskScheduleChart(openedAt(runOf('mapreduce-worker-crash').recording), size.width).rows
  const copies = rows.flatMap(({ node, files = [] }) =>
    files.flat().flatMap(({ look, labels }) => (labels.includes('P2') ? `${node} ${look}` : [])),
  )
  expect(copies).toEqual(['w3 failed', 'w4 plain'])
})

test('the master’s arrow leads to the map task that it has just assigned, and no task is fetched before it ends', () => {
  const run = runOf('mapreduce-worker-crash')
  const linksAt = (cursor?: number) => buildTaskScheduleChart(openedAt(run.recording, cursor), size.width).links
  expect(linksAt(milestoneStep(run, 'workerFailed(w3)'))).toMatchObject([{ from: { row: 0 }, to: { row: 4 } }])
  const fetches = linksAt(milestoneStep(run, 'shuffleDone()'))
  expect(new Set(fetches.map(({ from }) => from.row))).toEqual(new Set([1, 2, 4]))
  expect(fetches.every(({ from, sent_s, to }) => from.time_s <= sent_s && sent_s < to.time_s)).toBe(true)
})

test('a finished shuffle is one bar for each reducer, without lines', () => {
  const { rows, links } = buildTaskScheduleChart(openedAt(runOf('mapreduce-worker-crash').recording), size.width)
  expect(rows.flatMap(({ bars }) => bars.filter(({ labels }) => labels[0] === 'Fetch'))).toHaveLength(3)
  expect(links).toEqual([])
})

test('each result is on two disks once it is stored, and a tight chart shortens the names of all reducers', () => {
  const run = runOf('mapreduce-worker-crash')
  const chartAt = (cursor?: number, width = size.width) =>
    buildTaskScheduleChart(openedAt(run.recording, cursor), width)
  const resultsOf = ({ rows }: { rows: TimeChartRow[] }) =>
    rows.flatMap(({ files = [] }) => files.flat().flatMap(({ labels }) => labels[0].match(/^Result (\d)/)?.[1] ?? []))
  expect(resultsOf(chartAt(milestoneStep(run, 'workerFailed(w3)')))).toEqual([])
  expect(resultsOf(chartAt()).sort()).toEqual(['0', '0', '1', '1', '2', '2'])
  const tight = chartAt(undefined, 390)
  expect([chartAt().legend, tight.legend]).toEqual([undefined, 'R: reducer'])
  expect(tight.rows.flatMap(({ bars }) => bars.flatMap(({ labels }) => labels)).join()).not.toContain('Reducer')
})

test('a reducer that starts early waits until the barrier', () => {
  const scenario = publicScenario('mapreduce-slow-worker')
  const { recording } = recordJob({ ...scenario, config: { ...scenario.config, slowstart: 0.75 } })
  const chart = buildTaskScheduleChart(openedAt(recording), size.width)
  const waits = chart.rows.flatMap(({ bars }) => bars.filter(({ look }) => look === 'planned'))
  expect(waits.map(({ to_s }) => to_s)).toEqual(Array(3).fill(chart.marker.time_s))
})

test('a bar that is too short for its label has the label after it', () => {
  const rows = [{ titles: ['w1'], bars: [{ from_s: 1, to_s: 1, look: 'data' as const, labels: ['Long label', 'L'] }] }]
  const markup = renderToStaticMarkup(createElement(TimeChart, { name: '', size, rows, now_s: 1, axisStep_s: 24 }))
  expect(markup).toContain('>Long label<')
})

test('a reducer whose result goes to a crashed worker waits, and then stores the result again', async () => {
  const stops = (await publicLecture('chapter-mapreduce')).sections.flatMap(({ stops }) => stops)
  const { scenario } = stops.find(({ title }) => title === 'A crash during reduce')
  const looksAfterCrash = (node: string) => {
    const { recording } = recordJob({ ...scenario, actions: [{ do: 'submit' }, { at_ms: 26800, do: 'crash', node }] })
    return looksOf(buildTaskScheduleChart(openedAt(recording), size.width).rows[2])
  }
  expect(looksAfterCrash('w3')).toEqual(['plain', 'group', 'data', 'planned', 'data'])
  expect(looksAfterCrash('w6')).toEqual(['plain', 'group', 'data'])
})

test('a crash of the worker that should store a result does not shorten the reducer’s bar', async () => {
  const stops = (await publicLecture('chapter-mapreduce')).sections.flatMap(({ stops }) => stops)
  const { scenario } = stops.find(({ title }) => title === 'A crash during reduce')
  const barsAfter = (...crashes: object[]) => {
    const { recording } = recordJob({ ...scenario, actions: [{ do: 'submit' }, ...crashes] })
    return buildTaskScheduleChart(openedAt(recording), size.width).rows[2].bars
  }
  const [, , reducer, wait] = barsAfter({ at_ms: 26800, do: 'crash', node: 'w3' })
  expect(reducer.to_s).toBeCloseTo(barsAfter()[2].to_s, 1)
  expect(wait.labels[0]).toBe('Waits for w3')
})

test('the chart of a job with many splits leaves out the disks', () => {
  const scenario = publicScenario('mapreduce-slow-worker')
  const files = Array.from({ length: 13 }, (_, i) => ({ name: `file${i}`, text: 'a rose' }))
  const { recording } = recordJob({ ...scenario, config: { ...scenario.config, input: { files } } })
  expect(buildTaskScheduleChart(openedAt(recording), size.width).rows.filter((row) => row.files)).toEqual([])
})
