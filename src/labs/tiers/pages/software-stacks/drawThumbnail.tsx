import type { ReactNode } from 'react'
import { getRelationToSelectedComponent } from '../../../../page-models/tiers/software-stacks/dependencies.ts'
import { BIG_DATA_COMPONENTS } from '../../../../page-models/tiers/software-stacks/stackComponents.ts'
import { softwareStacksUrlCodec } from '../../../../page-models/tiers/software-stacks/urlState.ts'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { findSoftwareComponentGridArea } from './componentGrid.ts'

/** The start and size of each stack (x) and each layer (y), as fractions of the thumbnail's width and height. */
const STACK_X_RANGES = { generic: [0.05, 0.1], hadoop: [0.19, 0.3], bdas: [0.53, 0.43] } as const
const LAYER_Y_RANGES = { processing: [0.1, 0.42], resources: [0.55, 0.13], storage: [0.71, 0.2] } as const
const FILLS = { chosen: 'ink', base: 'cat-1', counterpart: 'chg', stopped: 'fail', gone: 'paper', none: 'band-b' }

export function drawSoftwareStacksThumbnail(rest: string, { width, height }: ElementSize): ReactNode {
  const selection = softwareStacksUrlCodec.read(rest)
  return BIG_DATA_COMPONENTS.map((part) => {
    const { row, column, high, wide, rows, columns } = findSoftwareComponentGridArea(part)
    const [left, across] = STACK_X_RANGES[part.stack]
    const [top, down] = LAYER_Y_RANGES[part.layer]
    return (
      <rect
        key={part.id}
        rx="2"
        fill={`var(--${FILLS[getRelationToSelectedComponent(part, selection) ?? 'none']})`}
        x={Math.round(width * (left + (across * column) / columns))}
        y={Math.round(height * (top + (down * row) / rows))}
        width={Math.round((width * across * wide) / columns) - 2}
        height={Math.round((height * down * high) / rows) - 2}
      />
    )
  })
}
