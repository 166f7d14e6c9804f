import { formatCount } from '../../engine/text/plural.ts'
import {
  formatResourceAmount,
  formatResourcesWithoutBrackets,
  type ResourceKind,
  type Resources,
  resourceAmount,
  resourceKindsOf,
} from '../../protocols/mesos/resources.ts'
import { createFigureTextDrawer, type FigureShape, figureColorOfItem, type ProblemFigure } from '../figure.ts'
import type { SubmittedProblemAnswers } from '../problem.ts'
import { type DrfExercise, type DrfSolution, dominantResourcesOf, getDrfShareOfFramework } from './drfRounds.ts'
import { formatDrfShare } from './drfText.ts'

const WIDTH = 480
const MARGIN = 12
const CHARACTER_WIDTH = 9
/** The left edges of the table's columns. */
const COLUMNS = [MARGIN, 140, 356, 422]
const ROW_HEIGHT = 36
const LINE_HEIGHT = 26
const BAR = { width: WIDTH - 2 * MARGIN, height: 38, spacing: 100 }
/** With a larger entry, the excess would not fit above the bar. */
const MAX_DRAWN_TASKS = 999

const text = createFigureTextDrawer({ anchor: 'start' })
const centeredText = createFigureTextDrawer({ size: 15 })

/** Draws one resource. With `solution`, the bar has a box for each task, grouped by framework. */
function drawResourceBar({ capacity, frameworks }: DrfExercise, kind: ResourceKind, y: number, solution?: DrfSolution) {
  const shareOf = (amounts: Resources) => resourceAmount(amounts, kind) / resourceAmount(capacity, kind)
  const format = (amounts: Resources) => formatResourceAmount(kind, resourceAmount(amounts, kind))
  const bar = { kind: 'box', x: MARGIN, y, width: BAR.width, height: BAR.height } as const
  const shapes: FigureShape[] = [
    text(MARGIN, y - 15, `${format(capacity)} in the cluster`, { isBold: true }),
    { ...bar, fill: 'track', isTinted: solution !== undefined, stroke: 'track' },
  ]
  if (solution === undefined) return shapes
  shapes.push(text(WIDTH - MARGIN, y - 15, `${format(solution.final.free)} left`, { anchor: 'end', tone: 'muted' }))
  let x = MARGIN
  for (const [index, { name, demand }] of frameworks.entries()) {
    const share = shareOf(getDrfShareOfFramework(solution.final, name).allocated)
    const label = [`${name}: ${formatDrfShare(share)}`, name].find(
      ({ length }) => CHARACTER_WIDTH * length <= share * BAR.width,
    )
    const isBold = dominantResourcesOf(demand, capacity).includes(kind)
    if (label) shapes.push(centeredText(x + (share * BAR.width) / 2, y + BAR.height + 14, label, { isBold }))
    const [width, color] = [shareOf(demand) * BAR.width, figureColorOfItem(index)]
    for (const [round, { picked }] of solution.rounds.entries()) {
      if (picked !== name) continue
      shapes.push({ ...bar, x, width, fill: color, isTinted: true, stroke: color })
      if (width > 2 * CHARACTER_WIDTH) shapes.push(centeredText(x + width / 2, y + BAR.height / 2, round + 1))
      x += width
    }
  }
  return shapes
}

/** Fills a resource's bar with the tasks that the student has entered, and says whether they fit. */
function drawEnteredTasks(
  { capacity, frameworks }: DrfExercise,
  kind: ResourceKind,
  y: number,
  taskCounts: SubmittedProblemAnswers,
) {
  const total = resourceAmount(capacity, kind)
  const xOf = (amount: number) => MARGIN + Math.min(1, amount / total) * BAR.width
  const shapes: FigureShape[] = []
  let used = 0
  for (const [index, { name, demand }] of frameworks.entries()) {
    const count = Number(taskCounts[index])
    if (!(count > 0 && count <= MAX_DRAWN_TASKS)) continue
    const x = xOf(used)
    used += count * resourceAmount(demand, kind)
    const [width, color] = [xOf(used) - x, figureColorOfItem(index)]
    if (width > 0)
      shapes.push({ kind: 'box', x, y, width, height: BAR.height, fill: color, isTinted: true, stroke: color })
    if (width > CHARACTER_WIDTH * (name.length + 1)) shapes.push(centeredText(x + width / 2, y + BAR.height / 2, name))
  }
  if (used === 0) return shapes
  const rest = `${formatResourceAmount(kind, Math.abs(total - used))} ${used > total ? 'too many' : 'left'}`
  return [...shapes, text(WIDTH - MARGIN, y - 15, rest, { anchor: 'end', tone: used > total ? 'wrong' : 'muted' })]
}

const yOfBar = (top: number, index: number) => top + 28 + index * BAR.spacing

/** Draws a bar for each resource below `top`, like Figure 3 of the DRF paper. */
function drawDrfAllocation(exercise: DrfExercise, solution: DrfSolution | undefined, top: number): ProblemFigure {
  const kinds = resourceKindsOf(exercise.capacity)
  const bottom = top + kinds.length * BAR.spacing
  const holdings = (solution?.final.shares ?? []).map(
    ({ framework, allocations, allocated }) =>
      `${framework} gets ${formatCount(allocations, 'task')} and holds ${formatResourcesWithoutBrackets(allocated)}.`,
  )
  const legend = ['Each box is a task, with the round that launches it.', 'Dominant shares are in bold.']
  const lines = solution ? legend : []
  return {
    width: WIDTH,
    height: bottom + lines.length * LINE_HEIGHT,
    description: [`The cluster has ${formatResourcesWithoutBrackets(exercise.capacity)}.`, ...holdings].join(' '),
    shapes: [
      ...kinds.flatMap((kind, i) => drawResourceBar(exercise, kind, yOfBar(top, i), solution)),
      ...lines.map((line, i) => text(MARGIN, bottom + (i + 0.5) * LINE_HEIGHT, line, { size: 15, tone: 'muted' })),
    ],
  }
}

/**
 * Draws the demands as a table, above the bars.
 *
 * @param demands describes the table for screen readers.
 * @param taskCounts the student's number of tasks for each framework.
 */
export function drawDrfProblem(
  exercise: DrfExercise,
  demands: string,
  solution?: DrfSolution,
  taskCounts: SubmittedProblemAnswers = [],
): ProblemFigure {
  const { frameworks } = exercise
  const isWeighted = frameworks.some(({ weight }) => weight !== 1)
  const tasksOf = (name: string) => solution && getDrfShareOfFramework(solution.final, name).allocations
  const rows = [
    ['Framework', 'One task needs', isWeighted ? 'Weight' : '', 'Tasks'],
    ...frameworks.map(({ name, demand, weight }) => [
      name,
      formatResourcesWithoutBrackets(demand),
      isWeighted ? weight : '',
      tasksOf(name) ?? '?',
    ]),
  ]
  const table = rows.flatMap((cells, row): FigureShape[] => [
    { kind: 'path', d: `M${MARGIN} ${(row + 1) * ROW_HEIGHT}h${BAR.width}`, stroke: 'track', strokeWidth: 1 },
    ...COLUMNS.map((x, i) => text(x, (row + 0.5) * ROW_HEIGHT, cells[i] ?? '', { tone: row === 0 ? 'muted' : 'ink' })),
  ])
  const mistakes = frameworks.flatMap(({ name }, index) => {
    const [entered, tasks = 0] = [taskCounts[index], tasksOf(name)]
    // An answer of more than six characters would not fit.
    if (!solution || typeof entered !== 'number' || entered === tasks || String(entered).length > 6) return []
    return `${name} gets ${formatCount(tasks, 'task')}, but you answered ${entered}.`
  })
  const lineY = (line: number) => rows.length * ROW_HEIGHT + (line + 0.5) * LINE_HEIGHT
  const bars = drawDrfAllocation(exercise, solution, lineY(mistakes.length))
  const entered = solution
    ? []
    : resourceKindsOf(exercise.capacity).flatMap((kind, i) =>
        drawEnteredTasks(exercise, kind, yOfBar(lineY(0), i), taskCounts),
      )
  return {
    ...bars,
    description: `${bars.description} ${demands}`,
    shapes: [
      ...table,
      ...mistakes.map((line, i) => text(MARGIN, lineY(i), line, { tone: 'wrong' })),
      ...bars.shapes,
      ...entered,
    ],
  }
}
