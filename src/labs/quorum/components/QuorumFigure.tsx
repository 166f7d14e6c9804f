import { sort } from 'd3-array'
import { memo, useRef } from 'react'
import { formatSvgPoint, ORIGIN_POINT, rectCenter, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { paintLine, TONES, type Tone } from '../../../scene/graphics/tones.ts'
import { useView } from '../../../store/view.ts'
import { FigureArrow } from '../../../ui/marks/FigureArrow.tsx'
import { FigureCard, type FigureCardProps } from '../../../ui/marks/FigureCard.tsx'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { useStateChangeAnimation } from '../../../ui/stage/useStateChangeAnimation.ts'
import type { QuorumClientShape } from '../layout/clientShapes.ts'
import type { PastMessageArrowShape } from '../layout/pastMessages.ts'
import { DRAG_ARROW_REACH, type QuorumRegionShape } from '../layout/quorumRegions.ts'
import type { QuorumShapes } from '../layout/quorumShapes.ts'
import type { QuorumReplicaShape } from '../layout/replicaShapes.ts'
import styles from './QuorumFigure.module.css'
import { ChangeHighlight, FailureCross, QuorumReplica } from './QuorumReplica.tsx'

interface QuorumFigureShapes
  extends Pick<QuorumShapes, 'layout' | 'overlaps' | 'cards' | 'pastMessages'>,
    Partial<Pick<QuorumShapes, 'partitionLines' | 'rowCaption' | 'overlapNote' | 'outsideBracket'>> {
  readonly regions: readonly QuorumRegionShape[]
  readonly replicas: readonly QuorumReplicaShape[]
}

const QUORUM_TONES = { write: 'key', read: 'message' } as const
const VERDICT_TONES = { overlap: 'key', neutral: 'plain', failed: 'failed' } as const
/** In an inequality such as "W + R > N", W and R have the colors of their quorums. */
const TERM_TONES: readonly Tone[] = ['key', 'strong', 'message']

/** Draws everything except the messages in flight: the quorums, the replicas, the clients and past messages. */
export const QuorumFigure = memo(function QuorumFigure({
  shapes,
  isReadQuorumDraggable = false,
}: {
  shapes: QuorumFigureShapes
  isReadQuorumDraggable?: boolean
}) {
  const { layout, regions, overlaps, partitionLines, pastMessages, replicas, cards, rowCaption, overlapNote } = shapes
  const draggable = isReadQuorumDraggable ? regions.find(({ kind }) => kind === 'read') : undefined
  const size = layout.captionSize
  return (
    <g fontWeight={450} textAnchor="middle">
      {regions.map((region) => (
        <QuorumRegion key={region.kind} region={region} fontSize={layout.titleSize} />
      ))}
      {overlaps.map((overlap, i) => (
        <QuorumOverlap key={overlap.names[0] ?? i} {...overlap} />
      ))}
      {draggable && <ReadQuorumDragHandles region={draggable} />}
      {partitionLines?.map(({ x, path, labels }) => (
        <g key={x} data-cut={labels.map(({ text }) => text).join(', ')}>
          <path d={path} {...paintLine('failed', 2)} strokeLinejoin="round" />
          {labels.map(({ text, bounds }) => (
            <FigureText key={text} {...rectCenter(bounds)} text={text} size={size} tone="failed" weight={600} />
          ))}
        </g>
      ))}
      {sort(pastMessages, importanceOfArrow).map((arrow) => (
        <PastMessageArrow key={arrow.name} arrow={arrow} size={size} />
      ))}
      {replicas.map((replica) => (
        <QuorumReplica key={replica.name} replica={replica} layout={layout} />
      ))}
      {cards.map((card) => (
        <ClientCard key={`${card.kind} ${card.name}`} card={card} />
      ))}
      {rowCaption && (
        <g textAnchor="start" transform={`translate(${formatSvgPoint(rowCaption.at)})`}>
          <FigureText x={0} y={-5} text={rowCaption.title} size={size} weight={600} />
          <FigureText x={0} y={17} text={rowCaption.size} size={size} tone="muted" />
          {overlapNote?.lines?.map((line, i) => (
            <text key={line} y={72 + 28 * i} fontSize={21} fontWeight={650}>
              {line.split(' ').map((term, k) => (
                <tspan
                  key={k}
                  fill={TONES[i === 0 ? VERDICT_TONES[overlapNote.tone] : (TERM_TONES[k] ?? 'strong')].ink}
                >
                  {term}{' '}
                </tspan>
              ))}
            </text>
          ))}
        </g>
      )}
      {overlapNote && !(rowCaption && overlapNote.lines) && <Note {...overlapNote} />}
      {shapes.outsideBracket && <Note {...shapes.outsideBracket} tone="overlap" fontSize={size} />}
    </g>
  )
})

/** Arrows share a trunk near their card, where the arrow of a quorum's member must be on top. */
const importanceOfArrow = ({ tone, isInWriteQuorum, crossAt }: PastMessageArrowShape): number =>
  isInWriteQuorum || tone === 'response' ? 2 : crossAt ? 0 : 1

type NoteProps = Omit<NonNullable<QuorumShapes['overlapNote']>, 'texts'> & { path?: string }

function Note({ text, bounds, path, tone, fontSize }: NoteProps) {
  return (
    <g fontWeight={tone === 'neutral' ? 550 : 650} data-verdict={tone}>
      {path && <path d={path} {...paintLine('key', 1.25)} />}
      <rect {...bounds} rx={bounds.height / 2} fill="var(--paper)" />
      <FigureText {...rectCenter(bounds)} text={text} size={fontSize} tone={VERDICT_TONES[tone]} />
    </g>
  )
}

function QuorumRegion({ region, fontSize }: { region: QuorumRegionShape; fontSize: number }) {
  const { kind, members, earlierPath, isGrowing, pathAt, label, title, labelBounds } = region
  const { tint, ink } = TONES[QUORUM_TONES[kind]]
  const growing = useRef<SVGPathElement>(null)
  // If no member joins, there is no element, so no outline is computed during the animation.
  useStateChangeAnimation((progress) => growing.current?.setAttribute('d', pathAt(progress)))
  return (
    <g data-quorum={kind} data-members={members.join(' ')}>
      <g className={styles.tint} fill={tint}>
        <path d={earlierPath} />
        {isGrowing && <path ref={growing} d={pathAt(1)} />}
      </g>
      <text dy="0.35em" {...rectCenter(labelBounds)} fontSize={fontSize} fill={ink}>
        <tspan fontWeight={680}>{title}</tspan>
        {label.slice(title.length)}
      </text>
    </g>
  )
}

function QuorumOverlap({ path, isNew }: QuorumShapes['overlaps'][number]) {
  const outline = useRef<SVGPathElement>(null)
  // A new overlap appears only when the growing region has nearly covered it.
  useStateChangeAnimation((progress) => outline.current?.setAttribute('opacity', String(isNew ? progress ** 4 : 1)))
  return <path ref={outline} d={path} {...paintLine('key', 2)} fill="var(--overlap-tint)" fillOpacity={0.7} />
}

/** Makes the whole read quorum draggable. Arrows beside its label show that it can move. */
function ReadQuorumDragHandles({ region: { pathAt, labelBounds } }: { region: QuorumRegionShape }) {
  const { x, y, width } = labelBounds
  const middle = y + labelBounds.height / 2
  const [left, right] = [x - DRAG_ARROW_REACH, x + width + DRAG_ARROW_REACH]
  return (
    <g className={styles.handles} fill="transparent" data-grip="read" data-control>
      <title>Drag the read quorum to other replicas</title>
      <path d={pathAt(1)} />
      <rect {...labelBounds} />
      <path fill={TONES.message.line} d={`M${left} ${middle}l9-6v12zM${right} ${middle}l-9-6v12z`} />
    </g>
  )
}

interface ArrowStyle {
  readonly line: Tone
  readonly strokeWidth: number
  readonly label: Tone
  readonly weight: number
  /** The outline of a label that lies on the arrow. */
  readonly capsule?: Tone
}

const PLAIN_ARROW: ArrowStyle = { line: 'muted', strokeWidth: 1.5, label: 'plain', weight: 500 }
const FAILED_ARROW: ArrowStyle = { ...PLAIN_ARROW, line: 'failed', label: 'failed' }
const ARROW_STYLES: Record<PastMessageArrowShape['tone'] | 'stored', ArrowStyle> = {
  plain: PLAIN_ARROW,
  lost: FAILED_ARROW,
  refused: FAILED_ARROW,
  stored: { ...PLAIN_ARROW, line: 'key', strokeWidth: 2.5 },
  ack: { ...PLAIN_ARROW, label: 'key', weight: 650, capsule: 'key' },
  surplus: { ...PLAIN_ARROW, label: 'muted', capsule: 'muted' },
  handoff: { line: 'muted', strokeWidth: 2.5, label: 'joining', weight: 650 },
  response: { line: 'message', strokeWidth: 2, label: 'message', weight: 700, capsule: 'message' },
}

function PastMessageArrow({ arrow, size }: { arrow: PastMessageArrowShape; size: number }) {
  const { name, messages, path, tone, crossAt, label, note, isNewValue, isFaded, isInWriteQuorum } = arrow
  const isMarked = useView((view) => messages?.some((id) => view.markedMessages.has(id)))
  const style = ARROW_STYLES[isInWriteQuorum ? 'stored' : tone]
  const { line } = TONES[style.line]
  // A translucent arrow would show the arrows below it.
  const color = isFaded && !isMarked ? `color-mix(in srgb, ${line} 70%, var(--paper))` : line
  const width = isMarked ? 3 : style.strokeWidth
  const shaft = { color, width, strokeDasharray: crossAt && '6 5', head: crossAt ? 'none' : 'solid' } as const
  const isResult = tone === 'response' && arrow.isResult
  // The new value keeps the color that it has on the replica.
  const solid = isNewValue ? TONES.key.ink : line
  return (
    <g
      strokeWidth={width}
      strokeOpacity={tone === 'surplus' ? 0.4 : undefined}
      data-way={name}
      data-lost={tone === 'lost' || undefined}
      data-marked={isMarked || undefined}
    >
      {arrow.untraveledPath && <FigureArrow {...shaft} path={arrow.untraveledPath} opacity={0.3} />}
      <FigureArrow {...shaft} path={path} />
      {label && style.capsule && (
        <rect
          {...label.bounds}
          rx={label.bounds.height / 2}
          fill={isResult ? solid : 'var(--paper)'}
          stroke={isResult ? solid : TONES[style.capsule].line}
        />
      )}
      {crossAt && <FailureCross at={crossAt} size={6} />}
      {label && (
        <FigureText
          {...rectCenter(label.bounds)}
          {...(tone === 'response' ? { font: 'code', size: size + 1 } : { size })}
          text={label.text}
          tone={isResult ? 'inverse' : style.label}
          weight={style.weight}
        />
      )}
      {note && <FigureText {...rectCenter(note.bounds)} text={note.text} size={size} tone="key" weight={600} />}
    </g>
  )
}

const CARD_FRAMES: Partial<Record<QuorumClientShape['tone'], FigureCardProps['frame']>> = {
  idle: { strokeDasharray: '5 5' },
  superseded: { stroke: TONES.background.line },
}

/** The name, the call and the status share a line, so `fitClientCard` places the texts. */
function ClientCard({ card }: { card: QuorumClientShape }) {
  const { at, width, height, padding, fontSize, nameSize, status, statusWidth, tone, changed } = card
  const [left, right] = [padding - width / 2, width / 2 - padding]
  const lineY = card.hasTwoLines || card.detail ? Math.max(8.5, height / 5) : 0
  const hasFailed = tone === 'failed' || tone === 'down'
  const ink = tone === 'idle' || tone === 'superseded' ? 'muted' : 'strong'
  return (
    <FigureCard
      box={rectCenteredAt(ORIGIN_POINT, width, height)}
      title=""
      status={tone === 'down' ? 'failed' : card.active ? 'active' : 'plain'}
      frame={card.active ? undefined : { strokeWidth: 1.5, ...CARD_FRAMES[tone] }}
      isSelected={card.selected}
      tooltip={card.title}
      transform={`translate(${formatSvgPoint(at)})`}
      textAnchor="start"
      data-node={card.name}
      data-arrangement={`${card.kind} ${card.centeredBelow ?? 'fixed'}`}
      data-active={card.active || undefined}
      data-secondary={card.isSecondary || undefined}
      data-routine={card.isRoutine || undefined}
      data-outcome={card.outcome}
      data-label={card.verdict}
    >
      <FigureText x={left} y={-lineY} text={card.shortName} size={nameSize} tone={ink} weight={650} />
      <FigureText
        x={left + card.callOffset}
        y={card.detail ? -lineY : lineY}
        text={card.call}
        size={fontSize}
        font="code"
        tone={ink}
        weight={500}
      />
      <FigureText x={left} y={lineY + 1} text={card.detail} size={13} tone="muted" />
      <FigureText
        x={0}
        y={height / 2 + 0.65 * nameSize + 5}
        text={card.sacrifice ?? ''}
        size={nameSize + 2}
        tone="failed"
        weight={600}
        anchor="middle"
      />
      {changed && status && (
        <ChangeHighlight
          {...rectCenteredAt(
            { x: right - statusWidth / 2, y: -lineY },
            statusWidth + 8,
            fontSize * (lineY ? 1.2 : 1.6),
          )}
          tone={tone === 'failed' ? 'failed' : 'changed'}
        />
      )}
      <FigureText
        x={right}
        y={-lineY}
        text={status}
        size={fontSize}
        tone={hasFailed ? 'failed' : changed || ink === 'muted' ? ink : 'plain'}
        weight={hasFailed ? 650 : changed ? 700 : 550}
        anchor="end"
        data-value-is={changed ? 'new' : undefined}
      />
    </FigureCard>
  )
}
