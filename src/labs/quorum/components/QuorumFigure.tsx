import { memo } from 'react'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import {
  createCrossMarkSvgPath,
  curveToSvgPath,
  formatSvgPoint,
  ORIGIN_POINT,
  padRect,
  rectCenteredAt,
} from '../../../scene/graphics/geometry.ts'
import { useView } from '../../../store/view.ts'
import type { QuorumClientShape } from '../layout/clientShapes.ts'
import type { PastMessageArrowShape } from '../layout/pastMessages.ts'
import type { QuorumShapes } from '../layout/quorumShapes.ts'
import { OUTCOME_BADGE_SYMBOLS, type OutcomeBadgeKind } from '../model/outcomeBadge.ts'
import { QuorumPartitionLine } from './PartitionLine.tsx'
import styles from './QuorumFigure.module.css'
import { QuorumReplica } from './QuorumReplica.tsx'
import { ReadQuorumDragHandles } from './ReadQuorumDragHandles.tsx'

/** Draws the static parts of the figure: clients, replicas, quorum outlines and past messages. */
export const QuorumFigure = memo(function QuorumFigure({
  marks,
  zoom,
  hasGrips = false,
}: {
  marks: QuorumShapes
  zoom: number
  /** Whether the read quorum can be dragged. */
  hasGrips?: boolean
}) {
  const small = Math.max(13, 14.5 * zoom)
  return (
    <>
      <g>
        {marks.overlaps.map(({ left, right, top, bottom }) => (
          <rect
            key={left}
            className={styles.overlap}
            x={left}
            y={top}
            width={right - left}
            height={bottom - top}
            rx={14 * zoom}
          />
        ))}
        {marks.sets.map((set) => (
          <path key={set.kind} className={styles[set.kind]} d={set.path} strokeWidth={2.25 * zoom} />
        ))}
      </g>
      <g>
        {marks.partitionLines.map((line) => (
          <QuorumPartitionLine key={line.labelAt.x} cut={line} size={small} zoom={zoom} />
        ))}
      </g>
      <g>
        {marks.pastMessages.map((arrow) => (
          <PastMessageArrow key={arrow.name} way={arrow} zoom={zoom} />
        ))}
      </g>
      {marks.sets.map(({ kind, label, labelAt: { x, y } }) => (
        <text key={kind} className={styles.setLabel} x={x} y={y} fontSize={small} strokeWidth={10 * zoom} dy="0.34em">
          {label}
        </text>
      ))}
      {hasGrips && <ReadQuorumDragHandles marks={marks} />}
      <g>
        {marks.replicas.map((replica) => (
          <QuorumReplica key={replica.name} replica={replica} zoom={zoom} />
        ))}
      </g>
      <g>
        {marks.boxes.map((box) => (
          <ClientBox key={box.name} box={box} zoom={zoom} />
        ))}
      </g>
      <g>
        {marks.pastMessages.map(
          (arrow) =>
            arrow.label && (
              <text
                key={arrow.name}
                className={`${styles.arrowLabel} ${styles[arrow.reply ?? arrow.tone]} ${arrow.tone === 'lost' ? styles.afterCross : ''}`}
                x={arrow.labelAt.x + (arrow.tone === 'lost' ? 13 * zoom : 0)}
                y={arrow.labelAt.y}
                fontSize={small}
                dy="0.34em"
              >
                {arrow.label}
              </text>
            ),
        )}
      </g>
    </>
  )
})

function PastMessageArrow({ way, zoom }: { way: PastMessageArrowShape; zoom: number }) {
  const marked = useView((view) => view.markedMessages.has(way.message)) || undefined
  if (way.tone === 'plain') {
    return (
      <path
        className={styles.arrow}
        d={curveToSvgPath(way.curve)}
        strokeWidth={1.5 * zoom}
        markerEnd="url(#head-route)"
        data-way={way.name}
        data-marked={marked}
      />
    )
  }
  const { labelAt, curve } = way
  return (
    <g className={styles.lostArrow} strokeWidth={1.75 * zoom} data-way={way.name} data-lost="true" data-marked={marked}>
      <path className={styles.lostLine} d={`M${formatSvgPoint(curve.from)}L${formatSvgPoint(labelAt)}`} />
      <path className={styles.cross} strokeWidth={2.5 * zoom} d={createCrossMarkSvgPath(labelAt, 5.5 * zoom)} />
    </g>
  )
}

function ClientBox({ box, zoom }: { box: QuorumClientShape; zoom: number }) {
  const { at, width, height, name, call, outcome, tone, changed, active, selected } = box
  const bounds = rectCenteredAt(ORIGIN_POINT, width, height)
  const size = Math.max(13, 15 * zoom)
  const outcomeTone = `${changed ? styles.changed : ''} ${tone === 'failed' ? styles.failedText : ''}`
  return (
    <g
      className={`${styles.box} ${styles[tone]}`}
      transform={`translate(${at.x} ${at.y})`}
      data-node={name}
      data-outcome={outcome}
      data-label={box.label}
    >
      <title>{box.title}</title>
      {selected && (
        <rect className={styles.halo} {...padRect(bounds, 4.5 * zoom)} rx={11 * zoom} strokeWidth={2.5 * zoom} />
      )}
      <rect
        className={styles.frame}
        {...bounds}
        rx={8 * zoom}
        strokeWidth={(active || selected ? 2.25 : 1.75) * zoom}
      />
      <text className={styles.client} x={-width / 2 + box.inset} fontSize={size} dy="0.34em">
        <tspan className={styles.bold}>{box.shortName}</tspan>
        {call && (
          <tspan className={styles.call} dx="0.5em">
            {call}
          </tspan>
        )}
        {outcome && (
          <tspan className={`${styles.outcome} ${outcomeTone}`} dx="0.45em">
            {/* The arrow is a separate element, so that it stays between the call and the outcome even if the outcome is in a right-to-left script. */}
            <tspan>→</tspan> <tspan>{outcome}</tspan>
          </tspan>
        )}
      </text>
      {box.label && <OutcomeBadge label={box.label} box={box} zoom={zoom} />}
    </g>
  )
}

/** Draws the outcome of a client's request at the outer edge of its box. */
function OutcomeBadge({ label, box, zoom }: { label: OutcomeBadgeKind; box: QuorumClientShape; zoom: number }) {
  const size = Math.max(13, 13 * zoom)
  const text = `${OUTCOME_BADGE_SYMBOLS[label]} ${label}`
  const width = estimateTextWidth(text, size) + 14 * zoom
  const height = size * 1.5
  const y = (box.outside === 'above' ? -1 : 1) * (box.height / 2 + 4 * zoom)
  return (
    <g
      className={`${styles.label} ${styles[label]}`}
      transform={`translate(${box.width / 2 - width / 2 - 10 * zoom} ${y})`}
    >
      <rect {...rectCenteredAt(ORIGIN_POINT, width, height)} rx={height / 2} strokeWidth={1.5 * zoom} />
      <text fontSize={size} dy="0.35em">
        {text}
      </text>
    </g>
  )
}
