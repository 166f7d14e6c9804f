import { createContext, type ReactNode, useContext } from 'react'
import { getFrameworkFill } from '../../model/frameworkStyle.ts'
import styles from './MesosDesignPage.module.css'

/** Every figure has two panels of this size. They appear side by side, or one below the other on a phone. */
export const DESIGN_PANEL = { width: 600, height: 450 } as const

/** One figure of the page, with the sentence and the table that say the same in words. */
export interface MesosDesignFigure {
  /** Text between asterisks is highlighted. */
  readonly sentence: string
  readonly panels: readonly [ReactNode, ReactNode]
  readonly table: { readonly titles: readonly string[]; readonly rows: readonly (readonly (string | number)[])[] }
}

/** False in a thumbnail, which has no text. */
export const PanelTextContext = createContext(true)

interface PanelTextProps {
  x: number
  y: number
  variant?: 'title' | 'strong' | 'plain' | 'muted'
  anchor?: 'start' | 'middle' | 'end'
  children: ReactNode
}

/** A line of text whose vertical center is at `y`. */
export function PanelText({ x, y, variant = 'plain', anchor = 'start', children }: PanelTextProps) {
  if (!useContext(PanelTextContext)) return null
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

interface PanelArrowProps {
  x: number
  y: number
  length: number
  down?: boolean
  /** Hides the arrow on a phone, where the next panel is not on the right. */
  toNextPanel?: true
}

/** An arrow that points right or down from (x, y). */
export function PanelArrow({ x, y, length, down = false, toNextPanel }: PanelArrowProps) {
  return (
    <g
      className={styles.arrow}
      data-to-next-panel={toNextPanel}
      transform={`translate(${x} ${y}) rotate(${down ? 90 : 0})`}
    >
      <path d={`M0 0H${length - 10}`} />
      <path d={`M${length - 2} 0l-11 -6v12z`} />
    </g>
  )
}

/** Hadoop and MPI look as they do in the lab's main figure. */
const FRAMEWORKS_IN_STYLE_ORDER = ['Hadoop', 'MPI', 'Pregel']

export const getDesignFrameworkFill = (name: string): string =>
  getFrameworkFill({ look: FRAMEWORKS_IN_STYLE_ORDER.indexOf(name) })

/** A framework's color and name, as in a legend. */
export function PanelLegendItem({ x, y, name, label = name }: { x: number; y: number; name: string; label?: string }) {
  return (
    <>
      <rect x={x} y={y - 11} width={22} height={22} rx={4} fill={getDesignFrameworkFill(name)} />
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
