import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import {
  createCrossMarkSvgPath,
  formatSvgPoint,
  ORIGIN_POINT,
  type PixelRect,
  type Point,
  rectCenteredAt,
} from '../../../scene/graphics/geometry.ts'
import { paintLine, paintShape, TONES, type Tone } from '../../../scene/graphics/tones.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import type { QuorumReplicaShape } from '../layout/replicaShapes.ts'
import type { QuorumStageLayout } from '../layout/stageLayout.ts'
import styles from './QuorumFigure.module.css'

/** The circle of each kind of replica, and the tone of its value. */
const LOOKS = {
  value: [paintShape('strong', 2.25), 'key'],
  newest: [{ fill: TONES.key.ink, stroke: TONES.key.ink, strokeWidth: 2.25 }, 'inverse'],
  outdated: [paintShape('muted', 1.5), 'muted'],
  nil: [{ ...paintShape('muted', 2), strokeDasharray: '0.1 6', strokeLinecap: 'round' }, 'muted'],
  other: [paintShape('faint', 1.5), 'key'],
  hinted: [{ ...paintShape('joining', 2.25), strokeDasharray: '7 5' }, 'joining'],
  down: [{ ...paintLine('failed', 2.25), fill: 'url(#hatch-fail)' }, 'key'],
} as const

const CAPTION_STYLES = {
  plain: { tone: 'muted' },
  name: { tone: 'strong', weight: 650 },
  shared: { tone: 'key', weight: 650 },
  failed: { tone: 'failed', weight: 600 },
} as const

/** Draws a replica: a circle with its value, and below it the name, the status and a note. */
export function QuorumReplica({ replica, layout }: { replica: QuorumReplicaShape; layout: QuorumStageLayout }) {
  const { name, at, look, lines, status, statusTone = 'plain', hint, note } = replica
  const { radius, captionYs, titleSize, captionSize } = layout
  const [disc, tone] =
    LOOKS[look !== 'value' ? look : replica.isOutdated ? 'outdated' : replica.isNewest ? 'newest' : look]
  const outline = (gap: number) => ({
    ...rectCenteredAt(ORIGIN_POINT, replica.width + 2 * gap, 2 * (radius + gap)),
    rx: radius + gap,
  })
  const nameStyle = { ...CAPTION_STYLES.name, ...(look === 'other' && CAPTION_STYLES.plain) }
  const noteStyle = CAPTION_STYLES[note?.differs ? 'failed' : note?.leads ? 'name' : 'plain']
  return (
    <g
      className={styles.node}
      transform={`translate(${formatSvgPoint(at)})`}
      data-node={name}
      data-look={look}
      data-active={replica.active || undefined}
      data-value={lines.join(' | ')}
      data-hint={hint}
      data-note={note?.text}
    >
      {replica.title && <title>{replica.title}</title>}
      <circle r={Math.max(radius + 4, 13)} fill="transparent" />
      <rect className={styles.disc} {...outline(0)} {...disc} />
      {replica.selected && <rect {...outline(4.5)} {...paintLine('strong', 2)} />}
      {look === 'down' && (
        <>
          <circle r={radius * 0.45} fill="var(--paper)" />
          <FailureCross at={ORIGIN_POINT} size={radius * 0.2} />
        </>
      )}
      {replica.showsValue ? (
        <StoredValue replica={replica} radius={radius} tone={tone} />
      ) : (
        (look === 'value' || hint) && <circle r={radius * 0.55} fill={TONES[tone].ink} />
      )}
      {captionYs.name && <FigureText x={0} y={captionYs.name} text={replica.label} size={titleSize} {...nameStyle} />}
      {captionYs.status && (
        <FigureText x={0} y={captionYs.status} text={status} size={captionSize} {...CAPTION_STYLES[statusTone]} />
      )}
      {note && captionYs.note && (
        <FigureText x={0} y={captionYs.note} text={note.text} size={captionSize} {...noteStyle} />
      )}
    </g>
  )
}

/** Draws the value in a replica's circle. Siblings are drawn one below the other, separated by a line. */
function StoredValue({ replica, radius, tone }: { replica: QuorumReplicaShape; radius: number; tone: Tone }) {
  const { lines, valueSize, before, changed } = replica
  const y = before === undefined ? 0 : radius * 0.22
  const lineHeight = 1.3 * valueSize
  const width = Math.max(...lines.map((line) => estimateTextWidth(line, valueSize)))
  const bounds = rectCenteredAt({ x: 0, y }, width + 8, lines.length * lineHeight)
  return (
    <>
      {changed && <ChangeHighlight {...bounds} tone={tone === 'inverse' ? tone : 'changed'} />}
      <FigureText
        x={0}
        y={-radius * 0.46}
        text={before ?? ''}
        size={Math.max(13, valueSize * 0.6)}
        tone={tone === 'inverse' ? tone : 'muted'}
        textDecoration="line-through"
        data-value-is="old"
      />
      {lines.length > 1 && <path d={`M${-radius / 2} 0h${radius}`} {...paintLine('faint')} />}
      {lines.map((line, i) => (
        <FigureText
          key={i}
          x={0}
          y={y + (i - (lines.length - 1) / 2) * lineHeight}
          text={line}
          size={valueSize}
          tone={tone}
          weight={650}
          data-value-is={changed ? 'new' : undefined}
        />
      ))}
    </>
  )
}

/** Draws the highlight behind a value that has just changed. */
export function ChangeHighlight({ tone, ...bounds }: PixelRect & { tone: Tone }) {
  return (
    <g className={styles.highlight}>
      {/* A tinted box would look like a hole in a filled circle. */}
      {tone !== 'inverse' && <rect {...bounds} rx={3} fill={TONES[tone].tint} />}
      <path d={`M${bounds.x} ${bounds.y + bounds.height - 1}h${bounds.width}`} {...paintLine(tone, 2)} />
    </g>
  )
}

export function FailureCross({ at, size }: { at: Point; size: number }) {
  return <path d={createCrossMarkSvgPath(at, size)} {...paintLine('failed', 2.5)} strokeLinecap="round" />
}
