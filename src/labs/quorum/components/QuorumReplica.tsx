import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import {
  createCrossMarkSvgPath,
  ORIGIN_POINT,
  type PixelRect,
  rectCenteredAt,
} from '../../../scene/graphics/geometry.ts'
import type { QuorumReplicaShape } from '../layout/replicaShapes.ts'
import type { QuorumStageLayout } from '../layout/stageLayout.ts'
import styles from './QuorumFigure.module.css'

/** Draws a replica: a circle with its value, and below it the name, the status and a note. */
export function QuorumReplica({ replica, layout }: { replica: QuorumReplicaShape; layout: QuorumStageLayout }) {
  const { name, at, look, lines, status, statusTone, hint, note } = replica
  const { radius, captionYs, titleSize } = layout
  const isFilled = replica.isNewest && look === 'value'
  const outline = (gap: number) => ({
    ...rectCenteredAt(ORIGIN_POINT, replica.width + 2 * gap, 2 * (radius + gap)),
    rx: radius + gap,
  })
  return (
    <g
      className={`${styles.replica} ${styles[look] ?? ''} ${replica.isOutdated ? styles.outdated : isFilled ? styles.newest : ''}`}
      transform={`translate(${at.x} ${at.y})`}
      data-node={name}
      data-look={look}
      data-active={replica.active || undefined}
      data-value={lines.join(' | ')}
      data-hint={hint}
      data-note={note?.text}
    >
      {replica.title && <title>{replica.title}</title>}
      <circle className={styles.target} r={Math.max(radius + 4, 13)} />
      <rect className={styles.disc} {...outline(0)} />
      {replica.selected && <rect className={styles.halo} {...outline(4.5)} />}
      {look === 'down' && (
        <>
          <circle className={styles.crossBackground} r={radius * 0.45} />
          <path className={styles.cross} d={createCrossMarkSvgPath(ORIGIN_POINT, radius * 0.2)} />
        </>
      )}
      {replica.showsValue ? (
        <StoredValue replica={replica} radius={radius} />
      ) : (
        (look === 'value' || hint) && <circle className={styles.storedValue} r={radius * 0.55} />
      )}
      {captionYs.name && (
        <text dy="0.35em" className={styles.name} y={captionYs.name} fontSize={titleSize}>
          {replica.label}
        </text>
      )}
      {status && (
        <text dy="0.35em" className={statusTone && styles[`${statusTone}Status`]} y={captionYs.status}>
          {status}
        </text>
      )}
      {note && captionYs.note && (
        <text
          dy="0.35em"
          className={note.differs ? styles.failedStatus : note.leads ? styles.name : undefined}
          y={captionYs.note}
        >
          {note.text}
        </text>
      )}
    </g>
  )
}

/** Draws the value in a replica's circle. Siblings are drawn one below the other, separated by a line. */
function StoredValue({ replica, radius }: { replica: QuorumReplicaShape; radius: number }) {
  const { lines, valueSize, before, changed } = replica
  const y = before === undefined ? 0 : radius * 0.22
  const lineHeight = 1.3 * valueSize
  const width = Math.max(...lines.map((line) => estimateTextWidth(line, valueSize)))
  return (
    <>
      {changed && <ChangeHighlight {...rectCenteredAt({ x: 0, y }, width + 8, lines.length * lineHeight)} />}
      {before && (
        <text
          dy="0.35em"
          className={styles.before}
          data-value-is="old"
          y={-radius * 0.46}
          fontSize={Math.max(13, valueSize * 0.6)}
        >
          {before}
        </text>
      )}
      {lines.length > 1 && <path className={styles.separator} d={`M${-radius / 2} 0h${radius}`} />}
      {lines.map((line, i) => (
        <text
          dy="0.35em"
          key={i}
          className={styles.storedValue}
          data-value-is={changed ? 'new' : undefined}
          y={y + (i - (lines.length - 1) / 2) * lineHeight}
          fontSize={valueSize}
        >
          {line}
        </text>
      ))}
    </>
  )
}

/** Draws the highlight behind a value that has just changed. */
export function ChangeHighlight(bounds: PixelRect) {
  return (
    <g className={styles.highlight}>
      <rect {...bounds} rx={3} />
      <path d={`M${bounds.x} ${bounds.y + bounds.height - 1}h${bounds.width}`} />
    </g>
  )
}
