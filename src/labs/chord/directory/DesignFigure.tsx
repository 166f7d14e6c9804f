import { useMemo, useRef } from 'react'
import { type BezierCurve, curveToSvgPath, distance, type Point } from '../../../scene/geometry.ts'
import { useElementSize } from '../../../ui/useSize.ts'
import styles from './DesignFigure.module.css'
import { DIRECTORY_BOX, designMarks } from './designMarks.ts'
import type { Measured } from './measure.ts'
import { percent } from './scenes.ts'

/** Draws a lookup design: its machines, the share of queries that each handles, and the path of one example query. */
export function DesignFigure({ measured, label }: { measured: Measured | undefined; label: string }) {
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box)
  const marks = useMemo(() => size && measured && designMarks(measured, size), [measured, size])
  return (
    <div ref={box} className={styles.figure} role="img" aria-label={label}>
      {size && marks && measured && (
        <svg width={size.width} height={size.height} aria-hidden="true">
          <circle
            className={styles.ring}
            cx={marks.layout.centre.x}
            cy={marks.layout.centre.y}
            r={marks.layout.radius}
          />
          <path className={styles.bars} strokeWidth={marks.barWidth} d={marks.bars} />
          {marks.nodes.map(({ x, y }, i) => (
            <circle key={i} className={styles.node} cx={x} cy={y} r={4} />
          ))}
          {measured.directoryLoad !== undefined && (
            <Directory
              at={marks.layout.centre}
              load={measured.directoryLoad}
              crashed={measured.crashed !== undefined}
            />
          )}
          {marks.hops.map((curve, i) => (
            <Step key={i} curve={curve} />
          ))}
          {marks.pathArc && <path className={styles.way} d={marks.pathArc} markerEnd="url(#head-message)" />}
          <circle className={styles.from} cx={marks.from.x} cy={marks.from.y} r={6} />
          {marks.to && <Diamond at={marks.to} />}
          {marks.crashed && <Cross at={marks.crashed} />}
          {marks.lost && (
            <>
              <path className={styles.lost} d={curveToSvgPath(marks.lost)} />
              <Cross at={marks.lost.to} />
            </>
          )}
        </svg>
      )}
    </div>
  )
}

/** The central directory, drawn as a box that fills from the bottom in proportion to its load. */
function Directory({ at, load, crashed }: { at: Point; load: number; crashed: boolean }) {
  const { width, height } = DIRECTORY_BOX
  const filled = height * load
  return (
    <g className={crashed ? styles.down : ''} transform={`translate(${at.x - width / 2} ${at.y - height / 2})`}>
      <rect className={styles.box} width={width} height={height} rx={6} />
      <rect className={styles.fill} y={height - filled} width={width} height={filled} rx={6} />
      <text className={crashed ? '' : styles.onFill} x={width / 2} y={19}>
        directory
      </text>
      <text className={crashed ? '' : styles.onFill} x={width / 2} y={37}>
        {crashed ? 'crashed' : percent(load)}
      </text>
    </g>
  )
}

/** One hop of a query. A short hop has no space for an arrowhead. */
function Step({ curve }: { curve: BezierCurve }) {
  const head = distance(curve.from, curve.to) > 20 ? 'url(#head-message)' : undefined
  return <path className={styles.way} d={curveToSvgPath(curve)} markerEnd={head} />
}

/** A symbol from the figure, for use inside the legend's text. */
export function Sign({ kind }: { kind: 'from' | 'key' }) {
  return (
    <svg className={styles.sign} width={18} height={18} role="img" aria-label={SIGNS[kind]}>
      {kind === 'from' ? <circle className={styles.from} cx={9} cy={9} r={6} /> : <Diamond at={MIDDLE} />}
    </svg>
  )
}

const SIGNS = { from: 'a circle', key: 'a diamond' } as const
const MIDDLE: Point = { x: 9, y: 9 }

function Diamond({ at }: { at: Point }) {
  return <path className={styles.key} d={`M${at.x} ${at.y - 8}l8 8l-8 8l-8 -8z`} />
}

function Cross({ at }: { at: Point }) {
  return <path className={styles.cross} d={`M${at.x - 8} ${at.y - 8}l16 16m0 -16l-16 16`} />
}
