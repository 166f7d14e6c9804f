import type { PointerEvent } from 'react'
import type { PixelBounds } from '../../../../scene/graphics/camera.ts'
import { curveToSvgPath } from '../../../../scene/graphics/geometry.ts'
import { ringPointAtId } from '../../../dht/ring/ringGeometry.ts'
import { CircleAtPoint, TextAtPoint } from '../../../dht/svgAtPoint.tsx'
import {
  FINGER_ARC_DISTANCE_FROM_RING,
  fingerIntervalSvgPath,
  layOutFingerIntervalLabels,
} from '../../layout/fingerIntervalLayout.ts'
import type { ChordRingShapes } from '../../layout/ringShapes.ts'
import type { FingerIndexRange } from '../../model/fingerRows.ts'
import { groupFingersByTarget } from '../../model/fingerRows.ts'
import styles from './FingerIntervalsOnRing.module.css'
import tones from './fingerHighlight.module.css'
import type { FingerTableWithHighlight } from './useFingerTable.ts'

const ARROWHEADS = { changed: 'head-changed', used: 'head-message', selected: 'head-successor' } as const

/** Draws the finger table on the ring: each finger's interval, and the interval and arrow of the highlighted row. */
export function FingerIntervalsOnRing({
  view: { table, highlight, select },
  marks,
  bounds,
  isOutside,
}: {
  view: FingerTableWithHighlight
  marks: ChordRingShapes
  bounds: PixelBounds
  /**
   * Whether all intervals are drawn around the ring. Otherwise only the highlighted interval is drawn, inside the ring.
   */
  isOutside: boolean
}) {
  const { layout } = marks.scene
  const { zoom } = layout
  const { rows } = table
  const offset = FINGER_ARC_DISTANCE_FROM_RING[isOutside ? 'outside' : 'inside'] * zoom
  const highlightedRows = highlight ? rows.slice(highlight.first, highlight.last + 1) : []
  const [first, last] = [highlightedRows[0], highlightedRows.at(-1)]
  const arrows = marks.fingers.filter(({ tone }) => tone !== 'old')
  const highlightedArrows = arrows.filter(({ to }) => highlightedRows.some(({ after }) => after === to))
  const groups = groupFingersByTarget(rows)
  const hoverProps = (range: FingerIndexRange | undefined) => ({
    className: styles.target,
    strokeWidth: 14 * zoom,
    onPointerEnter: () => select(range),
    onPointerLeave: ({ pointerType }: PointerEvent) => pointerType !== 'touch' && select(undefined),
  })
  return (
    <g className={highlight && tones[highlight.tone]} pointerEvents="none" strokeWidth={3 * zoom}>
      {isOutside &&
        rows.map(({ i, start, end }) => {
          const d = fingerIntervalSvgPath(layout, start, end, offset)
          return (
            <g key={i} data-finger-interval={i}>
              <path className={styles.interval} d={d} />
              <CircleAtPoint className={styles.start} at={ringPointAtId(layout, start, offset)} r={3.4 * zoom} />
              <path d={d} {...hoverProps({ first: i, last: i })} />
            </g>
          )
        })}
      {first && last && (
        <g data-lit-interval={`${first.start} ${last.end}`}>
          <HighlightedLine d={fingerIntervalSvgPath(layout, first.start, last.end, offset)} zoom={zoom} />
          {highlightedRows.map(({ i, start }) => (
            <CircleAtPoint
              key={i}
              className={styles.litStart}
              at={ringPointAtId(layout, start, offset)}
              r={(highlightedRows.length === 1 ? 6 : 4) * zoom}
            />
          ))}
        </g>
      )}
      {highlight &&
        highlightedArrows.map(({ from, to, label, curve }) => (
          <g key={`${to} ${label}`} data-lit-finger={`${from} ${to}`}>
            <HighlightedLine d={curveToSvgPath(curve)} zoom={zoom} arrowhead={ARROWHEADS[highlight.tone]} />
          </g>
        ))}
      {arrows.map(({ to, label, curve }) => (
        <path
          key={`${to} ${label}`}
          d={curveToSvgPath(curve)}
          {...hoverProps(groups.find((group) => group.to === to))}
        />
      ))}
      {isOutside &&
        layOutFingerIntervalLabels(layout, rows, highlight, bounds).map(({ text, at, isHighlighted }) => (
          <TextAtPoint
            key={text}
            className={`${styles.label} ${isHighlighted ? styles.litLabel : ''}`}
            at={at}
            fontSize={Math.max(13, (isHighlighted ? 15 : 13) * zoom)}
          >
            {text}
          </TextAtPoint>
        ))}
    </g>
  )
}

function HighlightedLine({ d, zoom, arrowhead }: { d: string; zoom: number; arrowhead?: string }) {
  return (
    <>
      <path className={styles.halo} d={d} strokeWidth={13 * zoom} />
      <path className={styles.line} d={d} markerEnd={arrowhead && `url(#${arrowhead})`} />
    </>
  )
}
