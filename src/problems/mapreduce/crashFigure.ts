import { createArray } from '../../engine/text/collections.ts'
import { drawFigureText, type FigureShape, type ProblemFigure } from '../figure.ts'
import { listCrashWorkers, type TaskAtCrash, type WorkerCrashQuestion } from './crashRun.ts'

const MIN_WIDTH = 400
const NAME_WIDTH = 72
const MIN_ROUND_WIDTH = 80
const ROW_HEIGHT = 58
const HEADING_HEIGHT = 28
const CAPTION_HEIGHT = 24
const GAP = 6
const SMALL_TEXT = { size: 16 }

/**
 * Draws the schedule up to the crash, with a row for each worker and a column for each round. With `secondWorkerOf`, it
 * also draws what becomes of the crashed worker's tasks.
 */
export function drawWorkerCrashFigure(
  { workers, crashed, round: rounds }: WorkerCrashQuestion,
  tasks: readonly TaskAtCrash[],
  description: string,
  secondWorkerOf?: (id: string) => string | undefined,
): ProblemFigure {
  const names = listCrashWorkers(workers)
  const width = Math.max(MIN_WIDTH, NAME_WIDTH + rounds * MIN_ROUND_WIDTH)
  const pitch = Math.floor((width - NAME_WIDTH) / rounds)
  const xOf = (round: number) => NAME_WIDTH + (round - 0.5) * pitch
  const yOf = (worker: string) => HEADING_HEIGHT + (names.indexOf(worker) + 0.5) * ROW_HEIGHT
  const boxes = tasks.flatMap(({ id, kind, state, worker, round }): FigureShape[] => {
    if (worker === undefined || round === undefined) return []
    const [x, y] = [xOf(round), yOf(worker)]
    const next = secondWorkerOf?.(id)
    const isSaved = secondWorkerOf !== undefined && worker === crashed && next === undefined
    const status = next ? `→ ${next}` : isSaved ? 'in HDFS' : state === 'done' ? 'finished' : 'running'
    return [
      {
        kind: 'box',
        x: x - (pitch - GAP) / 2,
        y: y - (ROW_HEIGHT - GAP) / 2,
        width: pitch - GAP,
        height: ROW_HEIGHT - GAP,
        ...(state === 'done' && { fill: kind === 'map' ? 'category1' : 'category2', isTinted: true }),
        stroke: next ? 'key' : 'muted',
        strokeWidth: next ? 3 : 1.5,
        isDashed: state === 'running',
      },
      drawFigureText(x, y - 10, id, { size: 18, isBold: true }),
      drawFigureText(x, y + 12, status, { ...SMALL_TEXT, isBold: next !== undefined }),
    ]
  })
  const labels = names.flatMap((name) =>
    name === crashed
      ? [
          drawFigureText(2, yOf(name) - 10, name, { anchor: 'start', isBold: true, tone: 'wrong' }),
          drawFigureText(2, yOf(name) + 12, 'crashes', { ...SMALL_TEXT, anchor: 'start', tone: 'wrong' }),
        ]
      : drawFigureText(2, yOf(name), name, { anchor: 'start', isBold: true }),
  )
  const waiting = (['map', 'reduce'] as const).flatMap((kind) => {
    const ids = tasks.filter((task) => task.kind === kind && task.state === 'waiting').map(({ id }) => id)
    return ids.length > 2 ? `${ids[0]} to ${ids.at(-1)}` : ids
  })
  const captions = [
    ...(waiting.length > 0 ? [`Not started yet: ${waiting.join(', ')}`] : []),
    ...(secondWorkerOf ? ['→ The task runs again on the named worker.'] : []),
  ]
  const bottom = HEADING_HEIGHT + workers * ROW_HEIGHT
  return {
    width,
    height: bottom + captions.length * CAPTION_HEIGHT + GAP,
    description,
    shapes: [
      ...createArray(rounds, (i) => drawFigureText(xOf(i + 1), 14, `Round ${i + 1}`, { ...SMALL_TEXT, tone: 'muted' })),
      ...labels,
      ...boxes,
      ...captions.map((text, i) =>
        drawFigureText(2, bottom + 16 + i * CAPTION_HEIGHT, text, { ...SMALL_TEXT, anchor: 'start' }),
      ),
    ],
  }
}
