import type { SVGAttributes } from 'react'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import type { Tone } from '../../../scene/graphics/tones.ts'
import { paintShape } from '../../../scene/graphics/tones.ts'
import type { FigureTextProps } from '../../../ui/marks/FigureText.tsx'
import { BoxText } from '../../../ui/marks/LabeledBox.tsx'

const look = (tone: Tone, shape?: SVGAttributes<SVGElement>, text?: Partial<FigureTextProps>) => ({
  shape: { ...paintShape(tone, 1.2), ...shape },
  text: { tone, ...text },
})

/** The attributes of the shape and of the text of a tile, a machine or a node. */
export const STACK_LOOKS = {
  plain: look('faint', {}, { tone: 'plain' }),
  done: look('faint', {}, { tone: 'plain' }),
  node: look('plain', {}, { tone: 'strong' }),
  active: look('strong', { strokeWidth: 2 }),
  chosen: look('faint', { fill: 'var(--ink)' }, { tone: 'inverse' }),
  running: look('category1'),
  again: look('joining', { strokeWidth: 1.6, strokeDasharray: '4 2.5' }),
  lost: look('failed', { strokeDasharray: '4 2.5' }, { textDecoration: 'line-through' }),
  new: look('changed', { strokeWidth: 2.5 }, { tone: 'strong' }),
  lit: look('message', { fill: 'var(--msg)' }, { tone: 'inverse' }),
  other: look(
    'category2',
    { fill: 'url(#pattern-cat-2)', fillOpacity: 0.55 },
    { outline: 6, stroke: 'var(--cat-2-tint)' },
  ),
  offered: look('message', { strokeDasharray: '3 2' }),
  held: look('key', { strokeWidth: 1.8 }),
  read: look('key', { fill: 'var(--key-ink)', stroke: 'var(--key-ink)' }, { tone: 'inverse' }),
  due: look('key', { fill: 'var(--paper)', strokeDasharray: '1.5 2.5' }),
}

export type TaskOrBlockTileStyle = keyof typeof STACK_LOOKS

export interface StackTileProps {
  box: PixelRect
  tone: TaskOrBlockTileStyle
  round?: number
  wordings: readonly string[]
}

/**
 * Draws one item, such as a task or a block, as a small box. The label is the first text in `wordings` that fits.
 * `round` is the corner radius. If `round` is omitted, one corner is cut off instead, which is the symbol for an HDFS
 * block.
 */
export function TaskOrBlockTile({ box, tone, round, wordings }: StackTileProps) {
  const { x, y, width, height } = box
  const label =
    height < 12
      ? undefined
      : wordings.find((wording) => estimateTextWidth(wording, 13) <= width - (wording === wordings.at(-1) ? 0 : 4))
  const size = label && height > 26 && estimateTextWidth(label, 15) < width - 6 ? 15 : 13
  const cornerSize = Math.min(width, height) / 3.5
  const { shape, text } = STACK_LOOKS[tone]
  return (
    <g data-is={tone}>
      {round === undefined ? (
        <path {...shape} d={`M${x} ${y}h${width - cornerSize}l${cornerSize} ${cornerSize}V${y + height}H${x}z`} />
      ) : (
        <rect {...shape} {...box} rx={Math.min(round, height / 3, width / 3)} />
      )}
      {label && <BoxText {...text} {...{ box, size }} weight={600} text={label} />}
    </g>
  )
}
