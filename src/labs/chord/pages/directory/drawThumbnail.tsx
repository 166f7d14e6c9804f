import type { ReactNode } from 'react'
import { directoryPageUrlCodec } from '../../../../page-models/chord/directory/directoryState.ts'
import { compareHashingSchemes } from '../../../../page-models/chord/directory/keyPlacement.ts'
import { ORIGIN_POINT, rectCenteredAt } from '../../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'

const COLUMNS = 8

/**
 * Draws all keys twice, highlighting the keys that move under modulo hashing (left) and under consistent hashing
 * (right).
 */
export function drawDirectoryPageThumbnail(rest: string, { width, height }: ElementSize): ReactNode {
  const { keys, modulo, hashing } = compareHashingSchemes(directoryPageUrlCodec.read(rest).keys)
  const cell = width / 2 / (COLUMNS + 1)
  const top = (height - (keys.length / COLUMNS) * cell) / 2
  return [modulo.moved, hashing.moved].map((moved, side) => (
    <g key={side} transform={`translate(${(side * width) / 2 + cell / 2} ${top})`}>
      {keys.map((key, i) => (
        <Key key={key} x={(i % COLUMNS) * cell} y={Math.floor(i / COLUMNS) * cell} size={cell} moved={moved.has(key)} />
      ))}
    </g>
  ))
}

function Key({ x, y, size, moved }: { x: number; y: number; size: number; moved: boolean }) {
  const half = size * 0.28
  return (
    <g transform={`translate(${x + size / 2} ${y + size / 2})`}>
      {moved && (
        <rect {...rectCenteredAt(ORIGIN_POINT, size - 2)} rx={2} fill="var(--chg-tint)" stroke="var(--chg-line)" />
      )}
      <path d={`M0 ${-half}l${half} ${half}l${-half} ${half}l${-half} ${-half}z`} fill="var(--key)" />
    </g>
  )
}
