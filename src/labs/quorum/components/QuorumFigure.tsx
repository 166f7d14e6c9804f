import { sort } from 'd3-array'
import { memo, useRef } from 'react'
import {
  createCrossMarkSvgPath,
  ORIGIN_POINT,
  type PixelRect,
  padRect,
  rectCenter,
  rectCenteredAt,
} from '../../../scene/graphics/geometry.ts'
import { useView } from '../../../store/view.ts'
import { useStateChangeAnimation } from '../../../ui/stage/useStateChangeAnimation.ts'
import type { QuorumClientShape } from '../layout/clientShapes.ts'
import type { PastMessageArrowShape } from '../layout/pastMessages.ts'
import type { QuorumRegionShape } from '../layout/quorumRegions.ts'
import type { QuorumShapes } from '../layout/quorumShapes.ts'
import type { QuorumReplicaShape } from '../layout/replicaShapes.ts'

import styles from './QuorumFigure.module.css'
import { ChangeHighlight, QuorumReplica } from './QuorumReplica.tsx'

interface QuorumFigureShapes
  extends Pick<QuorumShapes, 'layout' | 'overlaps' | 'cards' | 'pastMessages'>,
    Partial<Pick<QuorumShapes, 'partitionLines' | 'rowCaption' | 'overlapNote' | 'outsideBracket'>> {
  readonly regions: readonly QuorumRegionShape[]
  readonly replicas: readonly QuorumReplicaShape[]
}

const INEQUALITY_COLORS = ['key-ink', 'ink', 'msg-ink']

/** Draws everything except the messages in flight: the quorums, the replicas, the clients and past messages. */
export const QuorumFigure = memo(function QuorumFigure({
  shapes,
  zoom,
  isReadQuorumDraggable = false,
}: {
  shapes: QuorumFigureShapes
  zoom: number
  isReadQuorumDraggable?: boolean
}) {
  const { layout, regions, overlaps, partitionLines, pastMessages, replicas, cards, rowCaption, overlapNote } = shapes
  const draggable = isReadQuorumDraggable ? regions.find(({ kind }) => kind === 'read') : undefined
  return (
    <g className={styles.figure} transform={`scale(${zoom})`} fontSize={layout.captionSize}>
      {regions.map((region) => (
        <QuorumRegion key={region.kind} region={region} fontSize={layout.titleSize} />
      ))}
      {overlaps.map((overlap) => (
        <QuorumOverlap key={overlap.names[0]} {...overlap} />
      ))}
      {draggable && <ReadQuorumDragHandles region={draggable} />}
      {partitionLines?.map(({ x, path, labels }) => (
        <g key={x} className={styles.partition} data-cut={labels.map(({ text }) => text).join(', ')}>
          <path d={path} />
          {labels.map(({ text, bounds }) => (
            <text dy="0.35em" key={text} {...rectCenter(bounds)}>
              {text}
            </text>
          ))}
        </g>
      ))}
      {sort(pastMessages, importanceOfArrow).map((arrow) => (
        <PastMessageArrow key={arrow.name} arrow={arrow} />
      ))}
      {replicas.map((replica) => (
        <QuorumReplica key={replica.name} replica={replica} layout={layout} />
      ))}
      {cards.map((card) => (
        <ClientCard key={`${card.kind} ${card.name}`} card={card} />
      ))}
      {rowCaption && (
        <g className={styles.rowCaption} transform={`translate(${rowCaption.at.x} ${rowCaption.at.y})`}>
          <text>{rowCaption.title}</text>
          <text y={22}>{rowCaption.size}</text>
          {overlapNote?.lines?.map((line, i) => (
            <text key={line} className={styles.note} y={72 + 28 * i} fontSize={21} data-verdict={overlapNote.tone}>
              {/* In both inequalities, W and R have the colors of their quorums. */}
              {line.split(' ').map((term, k) => (
                <tspan key={k} fill={i === 0 ? undefined : `var(--${INEQUALITY_COLORS[k] ?? 'ink'})`}>
                  {term}{' '}
                </tspan>
              ))}
            </text>
          ))}
        </g>
      )}
      {overlapNote && !(rowCaption && overlapNote.lines) && <Note {...overlapNote} />}
      {shapes.outsideBracket && <Note {...shapes.outsideBracket} />}
    </g>
  )
})

/** Arrows share a trunk near their card, where the arrow of a quorum's member must be on top. */
const importanceOfArrow = ({ tone, isInWriteQuorum, crossAt }: PastMessageArrowShape): number =>
  isInWriteQuorum || tone === 'response' ? 2 : crossAt ? 0 : 1

function Note({
  text,
  bounds,
  path,
  tone,
  fontSize,
}: {
  text: string
  bounds: PixelRect
  path?: string
  tone?: string
  fontSize?: number
}) {
  return (
    <g className={styles.note} fontSize={fontSize} data-verdict={tone}>
      {path && <path d={path} />}
      <rect {...bounds} rx={bounds.height / 2} />
      <text dy="0.35em" {...rectCenter(bounds)}>
        {text}
      </text>
    </g>
  )
}

function QuorumRegion({ region, fontSize }: { region: QuorumRegionShape; fontSize: number }) {
  const { kind, members, earlierPath, isGrowing, pathAt, label, title, labelBounds } = region
  const growing = useRef<SVGPathElement>(null)
  // If no member joins, there is no element, so no outline is computed during the animation.
  useStateChangeAnimation((progress) => growing.current?.setAttribute('d', pathAt(progress)))
  return (
    <g className={styles[kind]} data-quorum={kind} data-members={members.join(' ')}>
      <g className={styles.tint}>
        <path d={earlierPath} />
        {isGrowing && <path ref={growing} d={pathAt(1)} />}
      </g>
      <text dy="0.35em" {...rectCenter(labelBounds)} fontSize={fontSize}>
        <tspan className={styles.bold}>{title}</tspan>
        {label.slice(title.length)}
      </text>
    </g>
  )
}

function QuorumOverlap({ path, isNew }: QuorumShapes['overlaps'][number]) {
  const outline = useRef<SVGPathElement>(null)
  // A new overlap appears only when the growing region has nearly covered it.
  useStateChangeAnimation((progress) => outline.current?.setAttribute('opacity', String(isNew ? progress ** 4 : 1)))
  return <path ref={outline} className={styles.overlap} d={path} />
}

/** Makes the whole read quorum draggable. On hover, arrows beside its label show that it can move. */
function ReadQuorumDragHandles({ region: { pathAt, labelBounds } }: { region: QuorumRegionShape }) {
  const { x, y, width } = labelBounds
  const top = y + labelBounds.height / 2 - 4
  return (
    <g className={styles.handles} data-grip="read">
      <title>Drag the read quorum to other replicas</title>
      <path className={styles.target} d={pathAt(1)} />
      <rect className={styles.target} {...labelBounds} />
      <path d={`M${x - 9} ${top}l-6 4 6 4zM${x + width + 9} ${top}l6 4-6 4z`} />
    </g>
  )
}

function PastMessageArrow({ arrow }: { arrow: PastMessageArrowShape }) {
  const { name, messages, path, tone, crossAt, label, note, isResult, isNewValue, isFaded, isInWriteQuorum } = arrow
  const head = `url(#head-${tone === 'response' ? 'message' : isInWriteQuorum ? 'stored' : 'waiting'})`
  const isMarked = useView((view) => messages?.some((id) => view.markedMessages.has(id)))
  return (
    <g
      className={`${styles.arrow} ${styles[crossAt ? 'failedArrow' : isInWriteQuorum ? 'stored' : tone] ?? ''}`}
      data-faded={(isFaded && !isMarked) || undefined}
      data-way={name}
      data-lost={tone === 'lost' || undefined}
      data-marked={isMarked || undefined}
      data-returned={isResult ? (isNewValue ? 'new' : 'old') : undefined}
    >
      {arrow.untraveledPath && <path d={arrow.untraveledPath} opacity={0.3} />}
      <path d={path} markerEnd={crossAt ? undefined : head} />
      {label && (tone === 'response' || tone === 'surplus' || tone === 'ack') && (
        <rect {...label.bounds} rx={label.bounds.height / 2} />
      )}
      {crossAt && <path className={styles.cross} d={createCrossMarkSvgPath(crossAt, 6)} />}
      {label && (
        <text dy="0.35em" {...rectCenter(label.bounds)}>
          {label.text}
        </text>
      )}
      {note && (
        <text className={styles.responseNote} dy="0.35em" {...rectCenter(note.bounds)}>
          {note.text}
        </text>
      )}
    </g>
  )
}

function ClientCard({ card }: { card: QuorumClientShape }) {
  const { at, width, height, padding, fontSize, status, statusWidth } = card
  const bounds = rectCenteredAt(ORIGIN_POINT, width, height)
  const [left, right] = [padding - width / 2, width / 2 - padding]
  const lineY = card.hasTwoLines || card.detail ? Math.max(8.5, height / 5) : 0
  return (
    <g
      className={`${styles.card} ${styles[card.tone] ?? ''}`}
      transform={`translate(${at.x} ${at.y})`}
      fontSize={fontSize}
      data-node={card.name}
      data-arrangement={`${card.kind} ${card.centeredBelow ?? 'fixed'}`}
      data-active={card.active || undefined}
      data-secondary={card.isSecondary || undefined}
      data-outcome={card.outcome}
      data-label={card.verdict}
    >
      {card.title && <title>{card.title}</title>}
      {card.selected && <rect className={styles.halo} {...padRect(bounds, 4)} rx={13} />}
      <rect className={styles.frame} {...bounds} rx={height / 4.8} />
      <text dy="0.35em" className={styles.name} x={left} y={-lineY} fontSize={card.nameSize}>
        {card.shortName}
      </text>
      <text dy="0.35em" className={styles.call} x={left + card.callOffset} y={card.detail ? -lineY : lineY}>
        {card.call}
      </text>
      <text dy="0.35em" x={left} y={lineY + 1} fontSize={13}>
        {card.detail}
      </text>
      {card.sacrifice && (
        <text
          className={styles.failedStatus}
          y={height / 2 + card.nameSize + 6}
          fontSize={card.nameSize + 2}
          textAnchor="middle"
        >
          {card.sacrifice}
        </text>
      )}
      {card.changed && status && (
        <ChangeHighlight
          {...rectCenteredAt(
            { x: right - statusWidth / 2, y: -lineY },
            statusWidth + 8,
            fontSize * (lineY ? 1.2 : 1.6),
          )}
        />
      )}
      <text dy="0.35em" className={styles.result} x={right} y={-lineY} data-value-is={card.changed ? 'new' : undefined}>
        {status}
      </text>
    </g>
  )
}
