import type { ReactNode } from 'react'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import type { PixelRect, Point } from '../../../scene/graphics/geometry.ts'
import type { ExecutorShape } from '../layout/executorShapes.ts'
import styles from './MesosFigure.module.css'

/** The distance from the top of one executor's box to the next, by the number of text lines, in pixels before zoom. */
const PITCH = { twoLines: 38, oneLine: 22 } as const
const MAX_WIDTH = 176

interface ExecutorListProps {
  executors: readonly ExecutorShape[]
  zoom: number
}

/** Draws an agent's executors as a stack of boxes. If the area is too short, each box has only one line. */
export function ExecutorBoxes({ executors, area, zoom }: ExecutorListProps & { area: PixelRect }) {
  const hasTwoLines = executors.length * PITCH.twoLines * zoom <= area.height + 3 * zoom
  const pitch = PITCH[hasTwoLines ? 'twoLines' : 'oneLine'] * zoom
  const rows = Math.max(1, Math.floor((area.height + 3 * zoom) / pitch))
  const shown = executors.length > rows ? executors.slice(0, rows - 1) : executors
  const hidden = executors.length - shown.length
  const [width, size] = [Math.min(area.width, MAX_WIDTH * zoom), 13 * zoom]
  const [textX, maxTextWidth] = [area.x + 12 * zoom, width - 13 * zoom]
  return (
    <g fontSize={size}>
      {shown.map((executor, i) => {
        const box = { x: area.x, y: area.y + i * pitch, width, height: pitch - 3 * zoom }
        const title = `${executor.framework} executor`
        return (
          <Executor key={executor.framework} executor={executor} box={box} zoom={zoom}>
            <text className={styles.executorName} x={textX} y={box.y + 14 * zoom}>
              {estimateTextWidth(title, size) <= maxTextWidth ? title : `${executor.letters} executor`}
            </text>
            {hasTwoLines && (
              <text className={styles.text} x={textX} y={box.y + 29.5 * zoom}>
                {truncateTextToWidth(executor.tasks, maxTextWidth, size)}
              </text>
            )}
          </Executor>
        )
      })}
      {hidden > 0 && (
        <text className={styles.text} x={area.x} y={area.y + shown.length * pitch + 14 * zoom}>
          {shown.length === 0 ? `${hidden} executors` : `and ${hidden} more`}
        </text>
      )}
    </g>
  )
}

interface CompactExecutorBoxesProps extends ExecutorListProps {
  center: Point
  width: number
}

/** Draws an agent's executors as a centered row of small boxes, for an agent with no space next to its bars. */
export function CompactExecutorBoxes({ executors, center, width, zoom }: CompactExecutorBoxesProps) {
  const size = Math.max(12.5, 13 * zoom)
  const shown = executors.slice(0, Math.floor(width / (30 * zoom)))
  const pitch = Math.min(width / shown.length, 96 * zoom)
  return shown.map((executor, i) => {
    const x = center.x + (i - shown.length / 2) * pitch
    const box = { x, y: center.y, width: pitch - 3 * zoom, height: 19 * zoom }
    const label = `${executor.letters} executor`
    return (
      <Executor key={executor.framework} executor={executor} box={box} zoom={zoom}>
        <text className={styles.executorName} x={x + 9 * zoom} y={box.y + 14 * zoom} fontSize={size}>
          {estimateTextWidth(label, size) <= box.width - 8 * zoom ? label : executor.letters}
        </text>
      </Executor>
    )
  })
}

interface ExecutorProps {
  executor: ExecutorShape
  box: PixelRect
  zoom: number
  children: ReactNode
}

function Executor({ executor: { framework, fill, tasks, isNew }, box, zoom, children }: ExecutorProps) {
  return (
    <g data-executor={framework}>
      <title>{`${framework} executor: ${tasks}`}</title>
      <rect className={isNew ? styles.newExecutor : styles.executor} {...box} rx={4 * zoom} />
      <rect x={box.x + 1} y={box.y + 1} width={6 * zoom} height={box.height - 2} rx={3 * zoom} fill={fill} />
      {children}
    </g>
  )
}
