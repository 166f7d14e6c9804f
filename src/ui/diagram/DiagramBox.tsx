import { type PixelRect, rectCenter } from '../../scene/graphics/geometry.ts'
import { paintShape, TONES } from '../../scene/graphics/tones.ts'
import { FigureText } from '../marks/FigureText.tsx'
import type { DiagramBoxStyle } from './timeChartRows.ts'

const SHAPES: Readonly<Record<DiagramBoxStyle, object>> = {
  plain: paintShape('plain', 2.5),
  strong: paintShape('strong', 3.5),
  group: { ...paintShape('faint', 2.5), fill: TONES.background.tint },
  planned: { ...paintShape('muted', 2.5), strokeDasharray: '9 8' },
  failed: paintShape('failed', 2.5),
  current: { ...paintShape('message', 2.5), fill: TONES.message.line },
  data: paintShape('key', 2.5),
  changed: paintShape('changed', 3.5),
}

const LABEL_COLORS: Partial<Record<DiagramBoxStyle, string>> = {
  planned: TONES.muted.ink,
  current: 'var(--on-msg)',
  data: TONES.key.ink,
}

interface DiagramBoxProps {
  readonly box: PixelRect
  readonly look?: DiagramBoxStyle
  readonly radius?: number
  /** A label in the middle of the box. */
  readonly label?: string
  readonly fontSize?: number
}

export function DiagramBox({ box, look = 'plain', radius = 16, label = '', fontSize = 30 }: DiagramBoxProps) {
  const fill = LABEL_COLORS[look] ?? TONES.strong.ink
  return (
    <g data-look={look}>
      <rect {...box} rx={radius} {...SHAPES[look]} />
      <FigureText {...rectCenter(box)} anchor="middle" size={fontSize} fill={fill} text={label} />
    </g>
  )
}
