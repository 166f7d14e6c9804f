import { type ComponentProps, type ReactNode, use } from 'react'
import { type CardBodySize, type CardContent, type CardDensity, layOutCard } from '../../scene/graphics/cardLayout.ts'
import { type PixelRect, padRect } from '../../scene/graphics/geometry.ts'
import { paintLine, paintShape, type Tone } from '../../scene/graphics/tones.ts'
import styles from './FigureCard.module.css'
import { FigureText, type FigureTextProps, IsFigureTextVisibleContext } from './FigureText.tsx'
import { ANCHOR_POSITIONS } from './LabeledBox.tsx'

/** One version of a card's body. The card calls `draw` with the space below its title. */
export interface FigureCardBody extends CardBodySize {
  draw: (box: PixelRect, density: CardDensity) => ReactNode
}

const STATUSES = {
  plain: { frame: paintShape('faint', 1), title: 'strong' },
  /** The card takes part in the current step. */
  active: { frame: paintShape('strong', 2), title: 'strong' },
  /** The card only groups other marks, or is not the subject of the step. */
  background: { frame: paintShape('background', 1), title: 'strong' },
  running: { frame: paintShape('message', 2), title: 'strong' },
  failed: { frame: paintShape('failed', 1.5), title: 'failed' },
  joining: { frame: { ...paintShape('faint', 1.5), stroke: 'var(--join)', strokeDasharray: '5 4' }, title: 'strong' },
  /** The card stands for something that does not exist yet. */
  empty: { frame: { ...paintLine('faint', 1), fill: 'transparent', strokeDasharray: '4 4' }, title: 'muted' },
} as const satisfies Record<string, { frame: ComponentProps<'rect'>; title: Tone }>

export type FigureCardStatus = keyof typeof STATUSES

export interface FigureCardProps extends Omit<CardContent<FigureCardBody>, 'hasSwatch'>, ComponentProps<'g'> {
  box: PixelRect
  status?: FigureCardStatus
  isSelected?: boolean | undefined
  /** Attributes of the frame, which override those of the status. */
  frame?: ComponentProps<'rect'> | undefined
  /** The paint of a square in front of the title. */
  swatch?: ComponentProps<'rect'> | undefined
  /** By default, the note is gray and ends at the right edge. */
  noteStyle?: Pick<FigureTextProps, 'tone' | 'weight' | 'fill' | 'anchor'> | undefined
  tooltip?: string | undefined
}

/**
 * The card of all figures: a frame, a title, a note and a body. It chooses its padding, its text sizes and the versions
 * that fit its box. Children are drawn on top, at their own positions.
 */
export function FigureCard(props: FigureCardProps) {
  const { box, title, note, bodies, density: sharedDensity, swatch, status = 'plain', ...others } = props
  const { isSelected, frame, noteStyle, tooltip, className = '', children, ...attributes } = others
  const layout = layOutCard(box, { title, note, bodies, density: sharedDensity, hasSwatch: swatch !== undefined })
  const { density } = layout
  const { anchor = 'end', ...notePaint } = noteStyle ?? {}
  const rx = Math.min(density.radius, box.height / 4, box.width / 4)
  return (
    <g className={`${styles.card} ${className}`} {...attributes}>
      {tooltip && use(IsFigureTextVisibleContext) && <title>{tooltip}</title>}
      <rect className={styles.frame} {...box} rx={rx} {...STATUSES[status].frame} {...frame} />
      {isSelected && <rect className={styles.halo} {...padRect(box, 4)} rx={rx + 4} {...paintLine('strong', 2)} />}
      {layout.swatch && <rect {...layout.swatch} rx={4} {...swatch} />}
      <FigureText
        {...layout.title}
        size={density.titleSize}
        weight={650}
        tone={STATUSES[status].title}
        anchor="start"
      />
      <FigureText
        x={layout.note.x + ANCHOR_POSITIONS[anchor] * layout.note.width}
        y={layout.title.y}
        text={layout.note.text}
        size={density.textSize}
        tone={status === 'failed' ? 'failed' : 'muted'}
        anchor={anchor}
        {...notePaint}
      />
      {layout.body?.draw(layout.bodyBox, density)}
      {children}
    </g>
  )
}
