import type { ReactNode } from 'react'
import type { ElementSize } from '../../../ui/useSize.ts'
import { readPlace } from './address.ts'
import { PARTS } from './parts.ts'
import { cellsOf } from './plan.ts'
import { relationOf } from './relations.ts'

/** The start and size of each stack and each layer, as fractions of the thumbnail. */
const ACROSS = { generic: [0.05, 0.1], hadoop: [0.19, 0.3], bdas: [0.53, 0.43] } as const
const DOWN = { processing: [0.1, 0.42], resources: [0.55, 0.13], storage: [0.71, 0.2] } as const
const FILLS = {
  chosen: 'ink',
  base: 'cat-1',
  counterpart: 'chg',
  stopped: 'fail',
  gone: 'paper',
  none: 'band-b',
}

export function drawSmall(rest: string, { width, height }: ElementSize): ReactNode {
  const place = readPlace(rest)
  return PARTS.map((part) => {
    const { row, column, high, wide, rows, columns } = cellsOf(part)
    const [left, across] = ACROSS[part.stack]
    const [top, down] = DOWN[part.layer]
    return (
      <rect
        key={part.id}
        rx="2"
        fill={`var(--${FILLS[relationOf(part, place) ?? 'none']})`}
        x={Math.round(width * (left + (across * column) / columns))}
        y={Math.round(height * (top + (down * row) / rows))}
        width={Math.round((width * across * wide) / columns) - 2}
        height={Math.round((height * down * high) / rows) - 2}
      />
    )
  })
}
