import { useMemo } from 'react'
import type { LookupMeasurement } from '../../../../../page-models/chord/directory/measureLookupSystem.ts'
import { createCrossMarkSvgPath, curveToSvgPath, distance, type Point } from '../../../../../scene/graphics/geometry.ts'
import { createDiamondSvgPath } from '../../../../../scene/graphics/ringGeometry.ts'
import { useMeasuredSize } from '../../../../../ui/hooks/useElementSize.ts'
import { FigureArrow } from '../../../../../ui/marks/FigureArrow.tsx'
import { CircleAtPoint } from '../../../../dht/CircleAtPoint.tsx'
import { CENTRAL_DIRECTORY_BOX_SIZE, layOutLookupMethodFigure } from './designLayout.ts'
import { formatQueryPercentage } from './designSteps.ts'
import styles from './LookupMethodFigure.module.css'

interface LookupMethodFigureProps {
  measured: LookupMeasurement | undefined
  label: string
  hasBars: boolean
}

/** Draws a lookup design: its machines, the share of queries that each handles, and the path of one example query. */
export function LookupMethodFigure({ measured, label, hasBars }: LookupMethodFigureProps) {
  const [box, size] = useMeasuredSize()
  const shapes = useMemo(() => size && measured && layOutLookupMethodFigure(measured, size), [measured, size])
  return (
    <div ref={box} className={styles.figure} role="img" aria-label={label}>
      {size && shapes && measured && (
        <svg {...size} aria-hidden="true">
          <CircleAtPoint className={styles.ring} at={shapes.layout.centre} r={shapes.layout.radius} />
          {hasBars && <path className={styles.bars} strokeWidth={shapes.barWidth} d={shapes.bars} />}
          {shapes.nodes.map((at, i) => (
            <CircleAtPoint key={i} className={styles.node} at={at} r={4} />
          ))}
          {measured.directoryLoad !== undefined && (
            <DirectoryBox
              at={shapes.layout.centre}
              load={measured.directoryLoad}
              crashed={measured.crashed !== undefined}
            />
          )}
          {shapes.hops.map((curve, i) => (
            // A short hop has no space for an arrowhead.
            <FigureArrow
              key={i}
              path={curve}
              tone="message"
              head={distance(curve.from, curve.to) > 20 ? 'solid' : 'none'}
            />
          ))}
          {shapes.pathArc && <FigureArrow path={shapes.pathArc} tone="message" />}
          <CircleAtPoint className={styles.from} at={shapes.from} r={6} />
          {shapes.to && <Diamond at={shapes.to} />}
          {shapes.crashed && <Cross at={shapes.crashed} />}
          {shapes.lost && (
            <>
              <path className={styles.lost} d={curveToSvgPath(shapes.lost)} />
              <Cross at={shapes.lost.to} />
            </>
          )}
        </svg>
      )}
    </div>
  )
}

/** The central directory, drawn as a box that fills from the bottom in proportion to its load. */
function DirectoryBox({ at, load, crashed }: { at: Point; load: number; crashed: boolean }) {
  const { width, height } = CENTRAL_DIRECTORY_BOX_SIZE
  const filled = height * load
  const textProps = { className: crashed ? '' : styles.onFill, x: width / 2 }
  return (
    <g className={crashed ? styles.down : ''} transform={`translate(${at.x - width / 2} ${at.y - height / 2})`}>
      <rect className={styles.box} width={width} height={height} rx={6} />
      <rect className={styles.fill} y={height - filled} width={width} height={filled} rx={6} />
      <text {...textProps} y={19}>
        directory
      </text>
      <text {...textProps} y={37}>
        {crashed ? 'crashed' : formatQueryPercentage(load)}
      </text>
    </g>
  )
}

/** A symbol from the figure, for use inside the legend's text. */
export function LookupFigureLegendIcon({ kind }: { kind: 'from' | 'key' }) {
  return (
    <svg className={styles.icon} width={18} height={18} role="img" aria-label={ICON_LABELS[kind]}>
      {kind === 'from' ? (
        <CircleAtPoint className={styles.from} at={ICON_CENTER} r={6} />
      ) : (
        <Diamond at={ICON_CENTER} />
      )}
    </svg>
  )
}

const ICON_LABELS = { from: 'a circle', key: 'a diamond' } as const
const ICON_CENTER: Point = { x: 9, y: 9 }

function Diamond({ at }: { at: Point }) {
  return <path className={styles.key} d={createDiamondSvgPath(at, 8)} />
}

function Cross({ at }: { at: Point }) {
  return <path className={styles.cross} d={createCrossMarkSvgPath(at, 8)} />
}
