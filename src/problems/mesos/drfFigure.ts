import { formatCount } from '../../engine/text/plural.ts'
import {
  type DrfExercise,
  type DrfSolution,
  getDrfShareOfFramework,
} from '../../page-models/mesos/drf-exercise/drfRounds.ts'
import type { FigureShape, ProblemFigure } from '../figure.ts'
import { createFigureTextDrawer } from '../figure.ts'
import type { SubmittedProblemAnswers } from '../problem.ts'

interface Submission {
  readonly solution: DrfSolution
  /** The student's number of tasks for each framework. */
  readonly taskCounts: SubmittedProblemAnswers
}

const WIDTH = 480
const MARGIN = 12
const ROW_HEIGHT = 36
const LINE_HEIGHT = 26
const BAR = { width: WIDTH - 2 * MARGIN, height: 38, spacing: 78 }
/** The right edges of the table's columns. */
const COLUMNS = { cpus: 205, mem_gb: 300, weight: 385, tasks: WIDTH - MARGIN }

const text = createFigureTextDrawer({ size: 17, anchor: 'end' })

const rowCenter = (row: number) => (row + 0.5) * ROW_HEIGHT

function drawTable({ capacity, frameworks }: DrfExercise, submission: Submission | undefined): FigureShape[] {
  const isWeighted = frameworks.some(({ weight }) => weight !== 1)
  const heading = (x: number, title: string) => text(x, rowCenter(0), title, { tone: 'muted', size: 16 })
  const rows = [{ label: 'Cluster', amounts: capacity }].concat(
    frameworks.map(({ name, demand }) => ({ label: `One task of ${name}`, amounts: demand })),
  )
  return [
    heading(COLUMNS.cpus, 'CPUs'),
    heading(COLUMNS.mem_gb, 'Memory'),
    ...(isWeighted ? [heading(COLUMNS.weight, 'Weight')] : []),
    heading(COLUMNS.tasks, 'Tasks'),
    ...rows.flatMap(({ label, amounts }, index): FigureShape[] => [
      { kind: 'path', d: `M${MARGIN} ${(index + 1) * ROW_HEIGHT}H${WIDTH - MARGIN}`, stroke: 'track', strokeWidth: 1 },
      text(MARGIN, rowCenter(index + 1), label, { anchor: 'start', isBold: index === 0 }),
      text(COLUMNS.cpus, rowCenter(index + 1), amounts.cpus, { isBold: index === 0 }),
      text(COLUMNS.mem_gb, rowCenter(index + 1), `${amounts.mem_gb} GB`, { isBold: index === 0 }),
    ]),
    ...frameworks.flatMap(({ name, weight }, index) => {
      const y = rowCenter(index + 2)
      const tasks = submission && getDrfShareOfFramework(submission.solution.final, name).allocations
      return [
        ...(isWeighted ? [text(COLUMNS.weight, y, weight)] : []),
        text(COLUMNS.tasks, y, tasks ?? '?', { isBold: true, tone: tasks === undefined ? 'muted' : 'ink' }),
      ]
    }),
  ]
}

/**
 * Writes a line below the table for each wrong number of tasks. Skips an answer of more than six characters, which
 * would not fit.
 */
function drawWrongTaskCounts({ frameworks }: DrfExercise, { solution, taskCounts }: Submission): FigureShape[] {
  const lines = frameworks.flatMap(({ name }, index) => {
    const [entered, tasks] = [taskCounts[index], getDrfShareOfFramework(solution.final, name).allocations]
    if (typeof entered !== 'number' || entered === tasks || String(entered).length > 6) return []
    return [`${name} gets ${formatCount(tasks, 'task')}, but you answered ${entered}.`]
  })
  const top = (frameworks.length + 2) * ROW_HEIGHT
  return lines.map((line, i) => text(MARGIN, top + (i + 0.5) * LINE_HEIGHT, line, { anchor: 'start', tone: 'wrong' }))
}

/** Draws a bar for one resource. If `solution` is given, fills the bar with the tasks in allocation order. */
function drawResourceBar(exercise: DrfExercise, kind: 'cpus' | 'mem_gb', y: number, solution?: DrfSolution) {
  const total = exercise.capacity[kind]
  const toX = (free: number) => MARGIN + ((total - free) / total) * BAR.width
  const unit = kind === 'cpus' ? 'CPUs' : 'GB of memory'
  const title = solution ? `${total - solution.final.free[kind]} of ${total} ${unit} in use` : `${total} ${unit}`
  const tasks = (solution?.rounds ?? []).flatMap(({ before, after, picked }): FigureShape[] => {
    const [x, width] = [toX(before.free[kind]), toX(after.free[kind]) - toX(before.free[kind])]
    const box = { kind: 'box', x, y, width, height: BAR.height, fill: 'paper', stroke: 'ink', strokeWidth: 1 } as const
    const label = text(x + width / 2, y + BAR.height / 2, picked, { anchor: 'middle', size: 15, isBold: true })
    return width < 11 ? [box] : [box, label]
  })
  return [
    text(MARGIN, y - 15, title, { anchor: 'start', tone: 'muted', size: 16 }),
    { kind: 'box', x: MARGIN, y, width: BAR.width, height: BAR.height, fill: 'track' } as const,
    ...tasks,
  ]
}

/**
 * Draws the capacity and the demands as a table, above a bar for each resource. `given` describes them for screen
 * readers.
 */
export function drawDrfProblem(exercise: DrfExercise, given: string, submission?: Submission): ProblemFigure {
  const mistakes = submission ? drawWrongTaskCounts(exercise, submission) : []
  const barsTop = (exercise.frameworks.length + 2) * ROW_HEIGHT + mistakes.length * LINE_HEIGHT + 44
  const results = (submission?.solution.final.shares ?? []).map(
    ({ framework, allocations }) => `${framework} gets ${formatCount(allocations, 'task')}.`,
  )
  return {
    width: WIDTH,
    height: barsTop + BAR.spacing + BAR.height + MARGIN,
    description: [given, ...results].join(' '),
    shapes: [
      ...drawTable(exercise, submission),
      ...mistakes,
      ...drawResourceBar(exercise, 'cpus', barsTop, submission?.solution),
      ...drawResourceBar(exercise, 'mem_gb', barsTop + BAR.spacing, submission?.solution),
    ],
  }
}
