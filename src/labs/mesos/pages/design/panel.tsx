import { range } from 'd3-array'
import { createContext, Fragment, type ReactNode, useContext } from 'react'
import { CPUS_PER_EXAMPLE_NODE } from '../../../../page-models/mesos/design/partitionModel.ts'
import type { MesosDesignUrlState } from '../../../../page-models/mesos/design/urlState.ts'
import type { Point } from '../../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { getFillOfExampleFramework } from '../../model/frameworkStyle.ts'
import styles from './MesosDesignPage.module.css'

/** A figure has one or two panels of this size. They appear side by side, or one below the other on a phone. */
export const DESIGN_PANEL_SIZE = { width: 600, height: 450 } as const

/** One figure of the page: its drawn panels, a sentence that summarizes them, and a table with the same data. */
export interface MesosDesignFigure {
  /** Text between asterisks is highlighted. */
  readonly sentence: string
  readonly panels: readonly ReactNode[]
  /** Draws a figure that adapts to its space. The panels are then only the thumbnail. */
  draw?(this: void, size: ElementSize, onChange?: (changes: Partial<MesosDesignUrlState>) => void): ReactNode
  /** The number of offers through which the user can step. */
  readonly offerCount?: number
  /** The heights that the panels need on a phone, if they are lower than usual. */
  readonly phoneHeights?: readonly [number, number]
  readonly table: { readonly titles: readonly string[]; readonly rows: readonly (readonly (string | number)[])[] }
}

/** Tells `PanelText` whether to draw its text. A thumbnail sets this to false, because the text would be too small. */
export const IsPanelTextVisibleContext = createContext(true)

interface PanelTextProps extends Point {
  variant?: 'title' | 'strong' | 'plain' | 'muted'
  anchor?: 'start' | 'middle' | 'end'
  children: ReactNode
}

/** A line of text whose vertical center is at `y`. */
export function PanelText({ x, y, variant = 'plain', anchor = 'start', children }: PanelTextProps) {
  if (!useContext(IsPanelTextVisibleContext)) return null
  return (
    <text className={styles[variant]} x={x} y={y} dy="0.35em" textAnchor={anchor}>
      {children}
    </text>
  )
}

export function PanelHeading({ title, subtitle }: { title: string; subtitle?: string }) {
  return (
    <>
      <PanelText x={2} y={16} variant="title">
        {title}
      </PanelText>
      {subtitle && (
        <PanelText x={2} y={47} variant="muted">
          {subtitle}
        </PanelText>
      )}
    </>
  )
}

interface PanelArrowProps extends Point {
  length: number
  down?: boolean
  up?: boolean
  /** Whether the arrow points to the other panel. It is then hidden on a phone, where the panels are stacked. */
  toNextPanel?: true
}

/** An arrow that points right, down or up from (x, y). */
export function PanelArrow({ x, y, length, down, up, toNextPanel }: PanelArrowProps) {
  return (
    <g
      className={styles.arrow}
      data-to-next-panel={toNextPanel}
      transform={`translate(${x} ${y}) rotate(${up ? -90 : down ? 90 : 0})`}
    >
      <path d={`M0 0H${length - 10}`} />
      <path d={`M${length - 2} 0l-11 -6v12z`} />
    </g>
  )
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
    <Fragment key={cpu}>
      <rect
        x={x + (cpu % columns) * 60}
        y={y + Math.floor(cpu / columns) * 60}
        width={52}
        height={52}
        rx={6}
        {...(users[cpu] === undefined ? { className: styles.empty } : { fill: getFillOfExampleFramework(users[cpu]) })}
      />
      {paused && users[cpu] === paused && (
        <path
          className={styles.pause}
          d={`M${x + (cpu % columns) * 60 + 19} ${y + Math.floor(cpu / columns) * 60 + 14}v24m14 0v-24`}
        />
      )}
    </Fragment>
  ))
}

export const PANEL_NODE_SIZE = 134

/** A node with four CPUs. `tasks` has the framework of each running task. */
export function PanelNode({ x, y, tasks, paused }: Point & { tasks: readonly string[]; paused?: string | undefined }) {
  return (
    <>
      <rect className={styles.box} x={x} y={y} width={PANEL_NODE_SIZE} height={PANEL_NODE_SIZE} rx={12} />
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
  className,
}: Point & { name: string; label?: string; className?: string | undefined }) {
  return (
    <>
      <rect
        x={x}
        y={y - 11}
        width={22}
        height={22}
        rx={4}
        className={className}
        fill={getFillOfExampleFramework(name)}
      />
      <PanelText x={x + 30} y={y}>
        {label}
      </PanelText>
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
      <path className={styles.rule} d={`M${xOf(tick)} ${y}v7`} />
      <PanelText x={xOf(tick)} y={y + 22} variant="muted" anchor="middle">
        {format(tick)}
      </PanelText>
    </g>
  ))
}

/** A horizontal grid line with its value on the left. */
export function PanelGridLine({ from, to, y, label }: { from: number; to: number; y: number; label: string }) {
  return (
    <>
      <path className={styles.grid} d={`M${from} ${y}H${to}`} />
      <PanelText x={from - 8} y={y} variant="muted" anchor="end">
        {label}
      </PanelText>
    </>
  )
}
