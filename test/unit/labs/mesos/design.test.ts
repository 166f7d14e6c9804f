import { cross, pairs } from 'd3-array'
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { StaticPartitionRow } from '../../../../src/labs/mesos/components/share-diagram/StaticPartitionRow.tsx'
import { drawMesosDesignThumbnail } from '../../../../src/labs/mesos/pages/design/drawThumbnail.tsx'
import { MESOS_DESIGN_FIGURES_BY_NAME } from '../../../../src/labs/mesos/pages/design/figures.ts'
import {
  explainRepairedCounterexample,
  explainSumCounterexample,
  formatExampleShare,
} from '../../../../src/labs/mesos/pages/design/offerExplanations.ts'
import { countFrameworkComparisonsPerRound } from '../../../../src/page-models/mesos/design/allocationCost.ts'
import { placeExampleJobs } from '../../../../src/page-models/mesos/design/frameworkModel.ts'
import {
  EXAMPLE_TASK_SIZES,
  fillClusterByRule,
  listUnfairPairs,
} from '../../../../src/page-models/mesos/design/manualOffers.ts'
import { computeMesosDesignPageResults } from '../../../../src/page-models/mesos/design/pageResults.ts'
import {
  getPartitionsAt,
  getTwoFrameworkRun,
  getTwoFrameworkStatusAt,
} from '../../../../src/page-models/mesos/design/partitionModel.ts'
import {
  EXAMPLE_ALLOCATION_RULES,
  MESOS_DESIGN_TIME_SLIDER_MAX_s,
  mesosDesignUrlCodec,
} from '../../../../src/page-models/mesos/design/urlState.ts'
import { getRunWithOfferTimeout } from '../../../../src/page-models/mesos/design/waitingRuns.ts'
import { getMesosOperationsAbout } from '../../../../src/protocols/mesos/result.ts'

const statusesOf = (run) =>
  Array.from({ length: MESOS_DESIGN_TIME_SLIDER_MAX_s }, (_, i) => getTwoFrameworkStatusAt(run, i + 0.5))

test('M1 (slide 50): a partition limits a framework to 50%, and sharing lifts the limit', { tags: ['slow'] }, () => {
  const [partitioned, shared] = [getTwoFrameworkRun('Pregel', 'static'), getTwoFrameworkRun('Pregel', 'mesos')]
  const peakOf = (run) => Math.max(...statusesOf(run).flatMap(({ running }) => Object.values(running)))
  // The cluster has 16 CPUs, so 8 tasks are 50% and 4 tasks are 25%.
  expect(getTwoFrameworkStatusAt(partitioned, 15).running).toEqual({ Hadoop: 8, Pregel: 4 })
  expect([peakOf(partitioned), peakOf(shared)]).toEqual([8, 16])
  expect([partitioned.tasks.length, shared.tasks.length]).toEqual([80, 80])
  // The four jobs need 2 × (36 × 10 s + 4 × 30 s) of CPU time.
  expect(partitioned.utilization).toBeCloseTo(960 / (16 * 85))
  expect(shared.utilization).toBeGreaterThan(partitioned.utilization)
  expect(partitioned.makespan_s).toBeLessThanOrEqual(MESOS_DESIGN_TIME_SLIDER_MAX_s)
})

test('a partition has idle CPUs while the other framework waits, first for Pregel and later for Hadoop', {
  tags: ['slow'],
}, () => {
  const partitionsAt = (time_s: number) => getPartitionsAt(getTwoFrameworkRun('Pregel', 'static'), time_s)
  expect(partitionsAt(15)).toMatchObject([
    { name: 'Hadoop', tasks: 28, waiting: 20, idle: 0, hasWaitingTasks: true, hasIdleCpus: false },
    { name: 'Pregel', tasks: 4, waiting: 0, idle: 4, hasWaitingTasks: false, hasIdleCpus: true },
  ])
  expect(partitionsAt(60)).toMatchObject([
    { waiting: 0, idle: 4 },
    { waiting: 12, idle: 0 },
  ])
  for (const { name, nodes } of partitionsAt(40))
    expect(new Set(nodes.flatMap(({ tasks }) => tasks))).toEqual(new Set([name]))
})

test('the figures for a question do not show its answer', { tags: ['slow'] }, () => {
  const draw = (urlState: string) => {
    const state = mesosDesignUrlCodec.read(urlState)
    return MESOS_DESIGN_FIGURES_BY_NAME[state.figure].build(state)
  }
  expect(draw('figure=demand').table.rows).toEqual([
    ['Hadoop', 28, 28],
    ['Pregel', 4, 4],
  ])
  const schedulerWith = (stage: string) => renderToStaticMarkup(draw(`figure=rules&stage=${stage}`).panels[0])
  expect(schedulerWith('arrived')).toBe(schedulerWith('absent'))
  expect(schedulerWith('supported')).toContain('New code for Pregel’s rule')
})

test('M2 (slide 51): only with Mesos does a node run tasks of both frameworks', { tags: ['slow'] }, () => {
  const hasSharedNode = (scheduler) =>
    statusesOf(getTwoFrameworkRun('MPI', scheduler)).some(({ nodes }) =>
      nodes.some(({ tasks }) => new Set(tasks).size > 1),
    )
  expect([hasSharedNode('static'), hasSharedNode('mesos')]).toEqual([false, true])
})

test('M3 (slide 49): four executors run tasks 1 and 5, 2 and 6, 3 and 7, and 4', () => {
  const nodes = placeExampleJobs()
  expect(nodes.map(({ tasks }) => tasks.map(({ name }) => Number(name.at(-1))))).toEqual([[1, 5], [2, 6], [3, 7], [4]])
  expect(nodes.map(({ executors }) => executors.length)).toEqual([1, 1, 1, 1])
})

test('M5 and M6 (slides 54 to 58): the master needs fewer inputs, but the schedule is longer', {
  tags: ['slow'],
}, async () => {
  expect(await computeMesosDesignPageResults('figure=two-level')).toMatchObject({ inputs: { global: 5, master: 2 } })
  expect(await computeMesosDesignPageResults('figure=offers-vs-global')).toMatchObject({
    global: { makespan_s: 25, tasks: 29 },
    mesos: { makespan_s: 30, tasks: 29 },
  })
})

test('M10 (slide 53): the work per node does not grow from 1,000 to 50,000 nodes', { tags: ['slow'] }, () => {
  const costs = countFrameworkComparisonsPerRound()
  expect([costs[0].nodes, costs.at(-1).nodes]).toEqual([1000, 50_000])
  // A binary search among 20 frameworks needs 4 or 5 comparisons.
  for (const { perNode } of costs) expect(Math.floor(perNode)).toBe(4)
})

test('every figure has a thumbnail with shapes and without text', { tags: ['slow'] }, () => {
  for (const figure of Object.keys(MESOS_DESIGN_FIGURES_BY_NAME)) {
    const svg = renderToStaticMarkup(drawMesosDesignThumbnail(`figure=${figure}`, { width: 240, height: 135 }))
    expect(svg).toMatch(/<(rect|path)/)
    expect(svg).not.toMatch(/<text|style=|NaN/)
  }
})

test('a link names the stage of Pregel’s new rule only after the rule has arrived', () => {
  expect(mesosDesignUrlCodec.formatWith({ figure: 'scale' })).toBe('figure=scale&time=15&load=bursts')
  expect(mesosDesignUrlCodec.read(mesosDesignUrlCodec.formatWith({ stage: 'arrived' })).stage).toBe('arrived')
})

test('invalid settings in a link are reported and replaced by the defaults', () => {
  const { state, errors } = mesosDesignUrlCodec.parse('figure=constructor&time=91&load=none')
  expect(state).toEqual(mesosDesignUrlCodec.defaults)
  expect(errors).toHaveLength(3)
})

test.each([
  { offers: 'PHPPHP', wronglyServed: null, isFull: true },
  { offers: 'HPPPHP', wronglyServed: null, isFull: true },
  { offers: 'PHPH', wronglyServed: 'Hadoop', isFull: false },
  // Pregel holds fewer CPUs than Hadoop before the last offer, but it has the larger dominant share.
  { offers: 'PHPPP', wronglyServed: 'Pregel', isFull: false },
])('the offers $offers are compared with DRF', async ({ offers, ...expected }) => {
  expect(await computeMesosDesignPageResults(`figure=master&offers=${offers}`)).toMatchObject(expected)
})

test('an offer starts no task that does not fit', async () => {
  expect(await computeMesosDesignPageResults('figure=master&offers=HHHHP')).toMatchObject({
    frameworks: [{ held: { cpus: 12 } }, { held: { cpus: 0 } }],
  })
})

test('tasks of medium length keep the wait short and the utilization high', { tags: ['slow'] }, async () => {
  const resultsAt = (length_s: number) => computeMesosDesignPageResults(`figure=task-length&length=${length_s}`)
  expect(await resultsAt(2)).toMatchObject({ isWaitShort: true, isUtilizationHigh: false })
  expect(await resultsAt(15)).toMatchObject({ wait_s: 15, isWaitShort: true, isUtilizationHigh: true })
  expect(await resultsAt(60)).toMatchObject({ wait_s: 60, isWaitShort: false, isUtilizationHigh: true })
})

test.each([
  { timeout: 4, hasStarted: false, isWaitShort: false, hasPregelTimedOut: true },
  { timeout: 5, hasStarted: true, isWaitShort: true, hasPregelTimedOut: false },
  { timeout: 15, isWaitShort: false, hasPregelTimedOut: false },
])('an offer timeout of $timeout s is compared with the 4 s that Pregel needs', async ({ timeout, ...expected }) => {
  expect(await computeMesosDesignPageResults(`figure=timeout&timeout=${timeout}`)).toMatchObject(expected)
})

test('a link cannot set a duration outside the range of its slider', () => {
  expect(mesosDesignUrlCodec.parse('figure=timeout&length=0&timeout=16').errors).toHaveLength(2)
})

test.each([
  { stage: 'stuck', running: { Hadoop: 12, Pregel: 4 }, waiting: { Hadoop: 0, Pregel: 2 } },
  { stage: 'supported', running: { Hadoop: 10, Pregel: 6 }, waiting: { Hadoop: 0, Pregel: 0 } },
])('in the stage $stage, Pregel runs $running.Pregel of its 6 tasks', async ({ stage, ...expected }) => {
  const rules = [{ name: 'Hadoop' }, { name: 'Pregel', isSupported: stage === 'supported' }]
  expect(await computeMesosDesignPageResults(`figure=rules&stage=${stage}`)).toMatchObject({
    ...expected,
    rules,
    idle: 0,
  })
})

test('the summary shows an offer to the lower share while both frameworks have waiting tasks', async () => {
  expect(await computeMesosDesignPageResults('figure=cycle')).toMatchObject({
    running: { Hadoop: 8, Pregel: 4 },
    waiting: { Hadoop: 4, Pregel: 4 },
    idle: 4,
    next: 'Pregel',
  })
})

const drawAt = (urlState: string) => {
  const state = mesosDesignUrlCodec.read(urlState)
  const figure = MESOS_DESIGN_FIGURES_BY_NAME[state.figure].build(state).draw({ width: 900, height: 450 })
  return renderToStaticMarkup(createElement('svg', null, figure))
}

test.each([
  ['figure=master&offers=PP', 2, 'You served Pregel at a dominant share of 12.5%, but Hadoop had only 0%.'],
  ['figure=fairness', 8, 'This offer leaves 4 GB for Hadoop, which needs 6 GB for 6 tasks.'],
  ['figure=fairness&rule=sum&hadoop=1x2', 7, 'This offer leaves 9 GB'],
  ['figure=fairness&rule=sum&hadoop=1x2&offer=7', 7, 'its sum of shares is 58% and Hadoop’s is 67%.'],
  ['figure=large-tasks&offer=5', 5, 'is 29% and Pregel’s is 37.5%. This offer leaves 10 GB for Pregel'],
])('%s marks offer %i and explains it with its own numbers', (urlState, offer, explanation) => {
  expect(drawAt(urlState)).toContain(`data-wrong-offer="${offer}"`)
  expect(drawAt(urlState)).toContain(explanation)
})

test('an earlier offer hides the later ones', () => {
  expect(drawAt('figure=turns&offer=3')).not.toContain('data-wrong-offer')
})

test.each(EXAMPLE_ALLOCATION_RULES)('with the rule %s, an offer is unfair exactly if a framework loses', (rule) => {
  const sizes = cross([1, 2, 3], [1, 2, 3, 4, 5, 6], (cpus, mem_gb) => ({ cpus, mem_gb }))
  for (const pair of cross(sizes, sizes)) {
    const { mistake, loser } = fillClusterByRule(rule, pair)
    expect(mistake?.before.find((one) => one !== mistake.served)?.name ?? null).toBe(loser)
  }
})

test.each([
  ['figure=master&offers=HPPPHP', 'Pregel’s dominant share was 37.5%, and Hadoop’s was 67%.'],
  ['figure=large-tasks&memory=8&offer=5', 'Hadoop’s next task does not fit'],
  ['figure=fairness&rule=drf&hadoop=1x2&offer=7', 'Hadoop’s half still fits 2 tasks'],
])('%s gives the reason that decided the offer', (urlState, reason) => {
  expect(drawAt(urlState)).toContain(reason)
})

test('only DRF is fair for all pairs of small task sizes', async () => {
  expect(await computeMesosDesignPageResults('figure=fairness')).toMatchObject({
    losses: { pairs: 324, turns: 80, sum: 14, drf: 0 },
  })
})

test('the plots of the trade-off start with only the current task length', () => {
  expect(drawAt('figure=task-length').match(/<circle/g)).toHaveLength(2)
})

test('a hung framework is not drawn as waiting', () => {
  expect(drawAt('figure=timeout').match(/Hangs|Waits \d+/g)).toEqual(['Hangs', 'Waits 15'])
})

test('sizes that defeat the sum still count while another rule is selected', async () => {
  expect(await computeMesosDesignPageResults('figure=fairness&rule=drf&hadoop=1x2')).toMatchObject({
    isUnfairWith: { sum: true, drf: false },
  })
})

test('with tasks of 7 GB, a framework loses even under DRF', async () => {
  expect(await computeMesosDesignPageResults('figure=large-tasks')).toMatchObject({
    counts: [{ shared: 2 }, { name: 'Pregel', shared: 3, fixed: 4 }],
  })
})

test('of all sizes on the slider, only 7 GB make a framework lose under DRF', async () => {
  const results = [4, 5, 6, 7, 8, 9, 10].map((gb) => computeMesosDesignPageResults(`figure=large-tasks&memory=${gb}`))
  expect((await Promise.all(results)).map(({ frameworks, loser }) => [frameworks[0].held.mem_gb, loser])).toEqual([
    [12, null],
    [10, null],
    [12, null],
    [14, 'Pregel'],
    [8, null],
    [9, null],
    [10, null],
  ])
})

test('the shares of a full resource add up to 100%', () => {
  for (let held = 0; held <= 24; held++)
    expect(
      Number.parseFloat(formatExampleShare(held / 24)) + Number.parseFloat(formatExampleShare(1 - held / 24)),
    ).toBe(100)
})

test.each([1, 2, 3])('a fixed split with %i nodes for Hadoop keeps each framework on its own nodes', (split) => {
  const { tasks, makespan_s } = getTwoFrameworkRun('Pregel', 'static', split)
  expect(tasks).toHaveLength(80)
  expect(tasks.every(({ framework, node }) => (framework === 'Hadoop') === Number(node[1]) <= split)).toBe(true)
  expect(makespan_s).toBeGreaterThan(getTwoFrameworkRun('Pregel', 'mesos').makespan_s)
})

test('each offer follows the previous timeout without a visible gap', () => {
  const offers = getMesosOperationsAbout(getRunWithOfferTimeout(3).frame, 'offer')
  expect(offers.length).toBeGreaterThan(2)
  for (const [a, b] of pairs(offers)) expect(b.invoked_us - a.returned_us).toBeLessThanOrEqual(100_000)
})

test.each([
  { cardWidth: 85, demand: { cpus: 1, mem_gb: 1 }, texts: ['Fixed 3', 'Sharing 0'] },
  { cardWidth: 400, demand: undefined, texts: ['Fixed part: depends on the task sizes', 'With sharing: 0 tasks'] },
])('a partition card of $cardWidth px says $texts', ({ cardWidth, demand, texts }) => {
  const row = { box: { x: 0, y: 0, width: cardWidth, height: 60 }, framework: { name: 'A', demand, tasks: [] } }
  const diagram = { bars: [{ kind: 'cpus', capacity: 12 }], partitions: [row, row, row, row] }
  const svg = renderToStaticMarkup(StaticPartitionRow({ row, diagram }))
  for (const text of texts) expect(svg).toContain(text)
})

test.each([
  { rule: 'turns', hadoop: '1x1', tasks: [4, 4], loser: 'Hadoop' },
  { rule: 'sum', hadoop: '1x1', tasks: [9, 3], loser: null },
  { rule: 'sum', hadoop: '1x2', tasks: [4, 3], loser: 'Hadoop' },
  { rule: 'drf', hadoop: '1x2', tasks: [7, 2], loser: null },
])('the rule $rule starts $tasks tasks if Hadoop needs $hadoop', async ({ rule, hadoop, tasks, loser }) => {
  expect(await computeMesosDesignPageResults(`figure=fairness&rule=${rule}&hadoop=${hadoop}`)).toMatchObject({
    frameworks: tasks.map((cpus) => ({ held: { cpus }, fits: false })),
    loser,
  })
})

test('the larger share gives the loser of every counterexample to the sum more tasks', () => {
  for (const [i, j] of listUnfairPairs('sum')) {
    const { title } = explainRepairedCounterexample(
      fillClusterByRule('drf', [EXAMPLE_TASK_SIZES[i], EXAMPLE_TASK_SIZES[j]]),
    )
    const [now, before] = title.match(/\d+/g).map(Number)
    expect(now).toBeGreaterThan(before)
  }
  expect(drawAt('figure=fairness&rule=drf&hadoop=1x2')).toContain('Hadoop runs 7 tasks, but only 4 with the sum.')
  expect(drawAt('figure=fairness&rule=drf')).toContain('No framework loses.')
})

test('the map shows the result of each rule for the selected cell', () => {
  const verdictsAt = (sizes) => drawAt(`figure=fairness-map&${sizes}`).match(/\w+(?= loses)/g)
  expect(verdictsAt('hadoop=1x1')).toEqual(['Hadoop', 'Neither', 'Neither'])
  expect(verdictsAt('hadoop=1x2')).toEqual(['Hadoop', 'Hadoop', 'Neither'])
})

test.each([4, 5, 9, 10])('Pregel waits for one whole task of %i s', { tags: ['slow'] }, async (length_s) => {
  expect(await computeMesosDesignPageResults(`figure=task-length&length=${length_s}`)).toMatchObject({
    wait_s: length_s,
  })
})

test.each([8, 9, 10])('a second task of %i GB no longer fits when Hadoop is behind again', async (size_gb) => {
  const results = await computeMesosDesignPageResults(`figure=large-tasks&memory=${size_gb}`)
  expect(results).toMatchObject({ counts: [{ name: 'Hadoop', shared: 1 }, { name: 'Pregel' }], loser: null })
})

test('a link keeps the task sizes, and cannot exceed their limits', () => {
  const pregel = { cpus: 3, mem_gb: 6 }
  expect(mesosDesignUrlCodec.read(mesosDesignUrlCodec.formatWith({ pregel })).pregel).toEqual(pregel)
  expect(mesosDesignUrlCodec.parse('hadoop=0x1&pregel=1x7').errors).toHaveLength(2)
})

test('every counterexample to the sum of shares is explained with its own numbers', () => {
  const explain = (sizes) => {
    const allocation = fillClusterByRule('sum', sizes)
    const explanation = allocation.mistake && explainSumCounterexample(allocation, allocation.mistake)
    return { ...allocation, ...explanation }
  }
  expect(
    explain([
      { cpus: 2, mem_gb: 1 },
      { cpus: 1, mem_gb: 2 },
    ]),
  ).toMatchObject({
    title: 'Counterexample found: Pregel loses 2 tasks, and Hadoop gains 1 task.',
    text: expect.stringMatching(
      /^Offer 8 went to Hadoop, because Hadoop’s 50% \+ 12\.5% .* less than Pregel’s 33% \+ 33%/,
    ),
  })
  for (const { loser, title, counts } of cross(EXAMPLE_TASK_SIZES, EXAMPLE_TASK_SIZES).map(explain)) {
    expect(title?.match(/(\w+) loses /)?.[1] ?? null).toBe(loser)
    if (loser) expect(counts.filter(({ shared, fixed }) => shared > fixed)).toHaveLength(1)
  }
})
