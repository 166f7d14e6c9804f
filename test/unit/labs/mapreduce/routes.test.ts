import { range } from 'd3-array'
import { describe, expect, test } from 'vitest'
import { listMapReduceToggles } from '../../../../src/labs/mapreduce/controls/useMapReduceToggles.ts'
import { JOB_COLUMNS } from '../../../../src/labs/mapreduce/layout/columnWidths.ts'
import type { JobFigureAtStep } from '../../../../src/labs/mapreduce/layout/jobFrameLayout.ts'
import { findJobFigureBox } from '../../../../src/labs/mapreduce/layout/jobLayout.ts'
import { buildJobScene } from '../../../../src/labs/mapreduce/scene.ts'
import { type PixelRect, padRect, rectContains, rectsOverlap } from '../../../../src/scene/graphics/geometry.ts'
import { messageRect } from '../../../../src/scene/graphics/messagePlacement.ts'
import { pointOnTravelPath } from '../../../../src/scene/graphics/travelPath.ts'
import { createStillSceneInput } from '../../../../src/scene/sceneInput.ts'
import { publicScenario, publicScenarioNames } from '../../../support/scenarios.ts'
import { AREAS } from '../../../support/scenes.ts'
import { arrivalStep, milestoneStep, type RecordedJob, recordJob, runOf } from './support.ts'

const STAGES = { ...AREAS, besideDiagram: { ...AREAS.desktop, box: { width: 690, height: 520 } } }

/** Returns the data flow as All messages mode draws it. */
function drawWithAllMessages({ scenario, recording, config }: RecordedJob, step: number, area = AREAS.desktop) {
  const defaults = Object.fromEntries(listMapReduceToggles(scenario).map(({ name, on }) => [name, on]))
  const toggles = { ...defaults, nodes: true, workers: false, overview: false, schedule: false }
  const input = createStillSceneInput(recording.frame(step), config, area.box, toggles as never)
  return buildJobScene({ ...input, ...area }, { canAddWorker: true }).columns as JobFigureAtStep
}

function listAreasWithText({ layout, titles, chips, workers, replicas, barrier, addWorkerBox }: JobFigureAtStep) {
  const rows = range(Math.max(layout.rows.length, layout.reduceRows.length))
  const boxes = JOB_COLUMNS.filter((column) => column !== 'lanes').flatMap((column) =>
    rows.map((i) => [`${column} ${i}`, findJobFigureBox(layout, column, i)]),
  )
  const notes = chips
    .filter(({ slow, noteSide }) => slow !== 1 && noteSide)
    .map(({ x, y, width, height, noteSide }) => [
      'note of a slow worker',
      { x: x + width / 2 - 32, y: noteSide === 'below' ? y + height + 4 : y - 17, width: 64, height: 13 },
    ])
  const label = barrier?.label
  return [
    ...titles.map((title) => [title.name, title]),
    ...chips.map((chip) => [chip.address, chip]),
    ...workers.map(({ worker, box, label }) => [`name of ${worker}`, label.top > 0 && { ...box, height: label.top }]),
    ...replicas.map((replica) => ['replica', replica]),
    ...boxes,
    ...notes,
    ['add button', addWorkerBox],
    ['barrier', label && { x: label.x - label.width, y: label.y - 7, width: label.width, height: 14 }],
  ].filter(([, area]) => area) as [string, PixelRect][]
}

/** A line may touch the border of a box, because it starts or ends there, and a dot may cover the box's padding. */
function listCollisions(drawing: JobFigureAtStep): string[] {
  const areas = listAreasWithText(drawing)
  return drawing.messages.flatMap((message) => {
    const capsule = messageRect(message, message.small ? -3 : 0, pointOnTravelPath(message.curve, message.rest))
    const points = range(0, 1, 0.005).map((t) => pointOnTravelPath(message.curve, t))
    return areas.flatMap(([name, area]) => {
      const inside = padRect(area, name.startsWith('name of') ? -5 : -1)
      if (rectsOverlap(capsule, inside)) return `"${message.label}" covers ${name}`
      return points.some((point) => rectContains(inside, point))
        ? `the route of "${message.label}" crosses ${name}`
        : []
    })
  })
}

const JOBS = publicScenarioNames.filter((name) => name.startsWith('mapreduce-') && runOf(name).config.input)

describe.each(Object.entries(STAGES))('with all messages on the stage "%s"', (_, area) => {
  test.each(JOBS)(
    'no message of %s covers text, and the sentence’s message has a label',
    { tags: ['slow'] },
    (name) => {
      const run = runOf(name)
      const problems = range(run.recording.length + 1).flatMap((step) => {
        const drawing = drawWithAllMessages(run, step, area)
        const told = drawing.messages.filter(({ tone, curve }) => tone === 'told' && 'corners' in curve)
        const lacksLabel = told.length > 0 && told.every(({ small }) => small)
        return [...listCollisions(drawing), ...(lacksLabel ? ['no label'] : [])].map((text) => `step ${step}: ${text}`)
      })
      expect(problems.slice(0, 5)).toEqual([])
    },
  )
})

const wordCount = runOf('mapreduce-word-count')

test('only the message of the sentence has a route, which joins its two nodes', () => {
  const step = arrivalStep(wordCount, 'assignMap', ({ task }) => task === 2)
  const { messages, chips } = drawWithAllMessages(wordCount, step)
  const routed = messages.filter(({ variant }) => variant !== 'quiet')
  expect([messages.length, routed.map(({ label }) => label)]).toEqual([4, ['locate 1st block of line3']])
  const nodeAt = (t: number) =>
    chips.find((chip) => rectContains(padRect(chip, 1), pointOnTravelPath(routed[0].curve, t)))?.address
  expect([nodeAt(0), nodeAt(1)]).toEqual(['w3', 'namenode'])
})

test('every message that a sentence of word count sends has a label, except for the heartbeats', () => {
  const { recording } = wordCount
  const unlabeled = recording.steps
    .filter(({ notes }) => notes.some(({ sends }) => sends))
    .flatMap(({ index, sent }) => {
      const drawn = drawWithAllMessages(wordCount, index).messages.filter(({ id }) => sent.includes(id))
      return drawn.some(({ small }) => !small) ? [] : drawn.map(({ label }) => label)
    })
  expect(unlabeled.filter((label) => label !== 'ping' && label !== 'heartbeat')).toEqual([])
})

test('a map task reads its split only after the namenode has located the block', () => {
  const steps = [arrivalStep(wordCount, 'assignMap'), arrivalStep(wordCount, 'located')]
  const activities = steps.map((step) => drawWithAllMessages(wordCount, step).viewModel.maps[0]?.activity)
  expect(activities).toEqual(['locating', 'mapping'])
})

test('at half width, the shuffle has a column only while it has lanes', () => {
  const withEmptyColumn = range(wordCount.recording.length + 1).filter((step) => {
    const { layout, shuffle } = drawWithAllMessages(wordCount, step, STAGES.besideDiagram)
    return layout.columns.lanes.width > 0 && shuffle.length === 0
  })
  expect(withEmptyColumn).toEqual([])
})

test.each(Object.entries(STAGES))('the stage "%s" shows the reducers when the master assigns them', (_, area) => {
  const { workers } = drawWithAllMessages(wordCount, milestoneStep(wordCount, 'mapsDone()'), area)
  expect(workers.filter(({ holds }) => holds === 'reduce').map(({ worker }) => worker)).toEqual(['w1', 'w2', 'w3'])
})

test('the barrier mentions fetching during the map phase only if a reducer has fetched', () => {
  const labelBeforeLastMap = (run: RecordedJob) => {
    const lastOutput = run.recording.step(milestoneStep(run, 'mapsDone()'))?.messageId as number
    return drawWithAllMessages(run, (run.recording.message(lastOutput)?.sentStep as number) - 1).barrier?.label.text[0]
  }
  const scenario = publicScenario('mapreduce-word-count')
  const early = recordJob({ ...scenario, config: { ...(scenario.config as object), slowstart: 0.25 } })
  expect(labelBeforeLastMap(wordCount)).toBe('Barrier: reduce waits for all map tasks (3 of 4 done)')
  expect(labelBeforeLastMap(early)).toBe(
    'Barrier: fetching has begun, but reduce waits for all map tasks (3 of 4 done)',
  )
})

test('the barrier opens for one reducer after the other', () => {
  const [first, last] = [arrivalStep(wordCount, 'copied'), milestoneStep(wordCount, 'shuffleDone()')]
  expect([first, last].map((step) => drawWithAllMessages(wordCount, step).barrier?.label.text[0])).toEqual([
    'Barrier: open for 1 of 3 reducers',
    'Barrier open: every reducer has all its input',
  ])
})
