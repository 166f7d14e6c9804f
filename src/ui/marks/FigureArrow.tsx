import type { ComponentProps } from 'react'
import { type ArrowHeadKind, type ArrowPath, shapeArrow } from '../../scene/graphics/arrowShape.ts'
import { TONES, type Tone } from '../../scene/graphics/tones.ts'
import { FigureText, type FigureTextProps } from './FigureText.tsx'

export interface FigureArrowProps extends Omit<ComponentProps<'g'>, 'path' | 'width' | 'end'> {
  /** A curve, a list of corners or an SVG path, which ends at the tip of the arrow. */
  path: ArrowPath
  tone?: Tone
  /** Replaces the color of the tone, such as for a framework's identity. */
  color?: string | undefined
  width?: number
  line?: keyof typeof DASH_PATTERNS
  head?: ArrowHeadKind
  /** The part of the path that is drawn, in 0..1. */
  end?: number
  /** By default, the label is centered on its point and has the arrow's tone. */
  label?: FigureTextProps | undefined
}

/** The lengths of the dashes and gaps, in line widths. */
const DASH_PATTERNS = { solid: undefined, dashed: [3, 2.2], dotted: [0.05, 2.3] } as const

const DEFAULT_WIDTH = 2

/** The arrow of all figures. It draws its own head, so it has any color and width, also in exports and thumbnails. */
export function FigureArrow(props: FigureArrowProps) {
  const {
    path,
    tone = 'plain',
    color,
    width = DEFAULT_WIDTH,
    line = 'solid',
    head = 'solid',
    end,
    label,
    ...others
  } = props
  const { children, ...attributes } = others
  const shape = shapeArrow(path, width, head, end)
  const stroke = color ?? TONES[tone].line
  return (
    <g {...attributes}>
      <path
        d={shape.line}
        data-arrow-line
        fill="none"
        stroke={stroke}
        strokeWidth={width}
        strokeDasharray={DASH_PATTERNS[line]?.map((length) => length * width).join(' ')}
        strokeLinecap={line === 'dotted' ? 'round' : undefined}
      />
      {head === 'solid' && <path d={shape.head} fill={stroke} stroke="none" />}
      {head === 'open' && (
        <path
          d={shape.head}
          fill="none"
          stroke={stroke}
          strokeWidth={width}
          strokeLinejoin="round"
          strokeDasharray="none"
        />
      )}
      {label && <FigureText anchor="middle" size={13} tone={tone} {...label} />}
      {children}
    </g>
  )
}

/** Gives a drawn `FigureArrow` another path without rendering it, for an animation. */
export function redrawFigureArrow(arrow: SVGGElement, props: FigureArrowProps): void {
  const { line, head = '' } = shapeArrow(props.path, props.width ?? DEFAULT_WIDTH, props.head ?? 'solid', props.end)
  for (const [i, d] of (props.head === 'none' ? [line] : [line, head]).entries())
    if (arrow.children[i]?.getAttribute('d') !== d) arrow.children[i]?.setAttribute('d', d)
}
