import { range, sum } from 'd3-array'
import type { ReactNode } from 'react'
import { CPUS_PER_EXAMPLE_NODE } from '../../../../page-models/mesos/design/partitionModel.ts'
import type { MesosDesignUrlState } from '../../../../page-models/mesos/design/urlState.ts'
import type { Size } from '../../../../scene/graphics/figureSpace.ts'
import { clamp, type Point } from '../../../../scene/graphics/geometry.ts'
import { paintLine, paintShape } from '../../../../scene/graphics/tones.ts'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import { getFillOfExampleFramework } from '../../model/frameworkStyle.ts'
import styles from './MesosDesignPage.module.css'

/** A figure has one or two panels of this size. They appear side by side, or one below the other in a narrow box. */
export const DESIGN_PANEL_SIZE = { width: 600, height: 450 } as const

/** One figure of the page: its drawn panels, a sentence that summarizes them, and a table with the same data. */
export interface MesosDesignFigure {
  /** Text between asterisks is highlighted. */
  readonly sentence: string
  readonly panels: readonly ReactNode[]
  /** Draws a figure that adapts to its space. The panels are then only the thumbnail. */
  draw?(this: void, size: Size, onChange?: (changes: Partial<MesosDesignUrlState>) => void): ReactNode
  /** The number of offers through which the user can step. */
  readonly offerCount?: number
  /** The panels for a narrow box, if they differ. */
  readonly stackedPanels?: readonly ReactNode[]
  /** The heights that the panels need in a narrow box, if they are lower than usual. */
  readonly stackedHeights?: readonly [number, number]
  readonly table: { readonly titles: readonly string[]; readonly rows: readonly (readonly (string | number)[])[] }
}

/** The styles of text, in the units of a panel. */
export const PANEL_TEXT = {
  title: { size: 26, weight: 650, tone: 'strong' },
  strong: { size: 22, weight: 650, tone: 'strong' },
  plain: { size: 22, tone: 'strong' },
  muted: { size: 20, className: styles.note },
} as const

/** At a smaller scale, a panel's text would be under 13 px. Stacked panels enlarge their smallest text. */
const MIN_PANEL_SCALES = { sideBySide: 13 / PANEL_TEXT.muted.size, stacked: 13 / PANEL_TEXT.plain.size }
const PANEL_GAP = 16

/** Returns the first arrangement in which the panels are legible in a box that cannot scroll. */
export function choosePanelArrangement(box: Size, stackedHeights: readonly number[] = [Infinity]) {
  if (box.width - PANEL_GAP >= 2 * MIN_PANEL_SCALES.sideBySide * DESIGN_PANEL_SIZE.width) return 'sideBySide'
  return box.height >= MIN_PANEL_SCALES.stacked * sum(stackedHeights) ? 'stacked' : 'firstOnly'
}

export const PANEL_PAINT = {
  box: paintShape('plain', 2),
  inner: { fill: 'var(--sunken)' },
  marked: paintShape('changed', 2),
  empty: { ...paintShape('muted', 1.5), strokeDasharray: '5 4' },
  locked: { ...paintShape('message', 1.5), strokeDasharray: '4 3' },
  firstJob: paintShape('category3', 2),
  secondJob: paintShape('key', 2),
  rule: paintLine('strong', 2),
  grid: paintLine('faint', 1),
}

interface PanelBoxProps extends Partial<Point>, Size {
  look?: keyof typeof PANEL_PAINT
  /** A title or a smaller label in the center of the box, and a note below it. */
  title?: string
  label?: string
  note?: string
}

export function PanelBox({ x = 0, y = 0, width, height, look = 'box', title, label, note }: PanelBoxProps) {
  const center = { x: x + width / 2, y: y + height / 2 - (note ? 16 : 0), anchor: 'middle' } as const
  return (
    <>
      <rect {...{ x, y, width, height }} rx={clamp(height / 6, 8, 14)} {...PANEL_PAINT[look]} />
      <FigureText {...PANEL_TEXT[title ? 'title' : 'strong']} {...center} text={title ?? label ?? ''} />
      {note && <FigureText {...PANEL_TEXT.muted} {...center} y={center.y + 34} text={note} />}
    </>
  )
}

export function PanelHeading({ title, subtitle }: { title: string; subtitle?: string }) {
  return (
    <>
      <FigureText {...PANEL_TEXT.title} x={2} y={16} text={title} />
      {subtitle && <FigureText {...PANEL_TEXT.muted} x={2} y={47} text={subtitle} />}
    </>
  )
}

const DIRECTIONS = { right: [1, 0], down: [0, 1], up: [0, -1] } as const

/** Returns the path of a straight arrow that starts at (x, y). */
export function straightPanelPath(x: number, y: number, length: number, direction: keyof typeof DIRECTIONS = 'right') {
  const [dx, dy] = DIRECTIONS[direction]
  return {
    corners: [
      { x, y },
      { x: x + dx * length, y: y + dy * length },
    ],
  }
}

/**
 * Draws CPUs as a grid of squares. Each square has the fill of the framework that uses the CPU, or is empty. The tasks
 * of the framework `paused` get a pause sign.
 */
export function PanelCpuGrid({
  x,
  y,
  count,
  columns,
  users,
  paused,
}: Point & { count: number; columns: number; users: readonly string[]; paused?: string | undefined }) {
  return range(count).map((cpu) => (
    <g key={cpu} transform={`translate(${x + (cpu % columns) * 60} ${y + Math.floor(cpu / columns) * 60})`}>
      <rect
        width={52}
        height={52}
        rx={6}
        {...(users[cpu] === undefined ? PANEL_PAINT.empty : { fill: getFillOfExampleFramework(users[cpu]) })}
      />
      {paused && users[cpu] === paused && <path d="M19 14v24m14 0v-24" {...paintLine('strong', 8)} />}
    </g>
  ))
}

export const PANEL_NODE_SIZE = 134

/** A node with four CPUs. `tasks` has the framework of each running task. */
export function PanelNode({ x, y, tasks, paused }: Point & { tasks: readonly string[]; paused?: string | undefined }) {
  return (
    <>
      <PanelBox x={x} y={y} width={PANEL_NODE_SIZE} height={PANEL_NODE_SIZE} />
      <PanelCpuGrid x={x + 11} y={y + 11} count={CPUS_PER_EXAMPLE_NODE} columns={2} users={tasks} paused={paused} />
    </>
  )
}

/** A framework's color and name, as in a legend. */
export function PanelLegendItem({
  x,
  y,
  name,
  label = name,
  look,
}: Point & { name: string; label?: string; look?: keyof typeof PANEL_PAINT }) {
  return (
    <>
      <rect
        x={x}
        y={y - 11}
        width={22}
        height={22}
        rx={4}
        {...(look ? PANEL_PAINT[look] : { fill: getFillOfExampleFramework(name) })}
      />
      <FigureText {...PANEL_TEXT.plain} x={x + 30} y={y} text={label} />
    </>
  )
}

interface PanelAxisProps {
  ticks: readonly number[]
  xOf(value: number): number
  y: number
  format?(value: number): string
}

/** A horizontal axis, by default for a time in seconds. */
export function PanelAxis({ ticks, xOf, y, format = (time_s) => `${time_s} s` }: PanelAxisProps) {
  return ticks.map((tick) => (
    <g key={tick}>
      <path {...PANEL_PAINT.rule} d={`M${xOf(tick)} ${y}v7`} />
      <FigureText {...PANEL_TEXT.muted} x={xOf(tick)} y={y + 22} anchor="middle" text={format(tick)} />
    </g>
  ))
}

/** A horizontal grid line with its value on the left. */
export function PanelGridLine({ from, to, y, label }: { from: number; to: number; y: number; label: string }) {
  return (
    <>
      <path {...PANEL_PAINT.grid} d={`M${from} ${y}H${to}`} />
      <FigureText {...PANEL_TEXT.muted} x={from - 8} y={y} anchor="end" text={label} />
    </>
  )
}
