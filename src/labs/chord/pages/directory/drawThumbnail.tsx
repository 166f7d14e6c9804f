import type { ReactNode } from 'react'
import {
  DIRECTORY_PAGE_ID_SPACE_SIZE,
  directoryPageUrlCodec,
} from '../../../../page-models/chord/directory/directoryState.ts'
import { compareHashingSchemes } from '../../../../page-models/chord/directory/keyPlacement.ts'
import { ORIGIN_POINT, rectCenteredAt } from '../../../../scene/graphics/geometry.ts'
import { createDiamondSvgPath, ringPointAtId } from '../../../../scene/graphics/ringGeometry.ts'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'

const COLUMNS = 6

/** Draws all keys twice: in a grid for modulo hashing, and on the ring. The keys that move are highlighted. */
export function drawDirectoryPageThumbnail(rest: string, { width, height }: ElementSize): ReactNode {
  const { keys, after, modulo, hashing } = compareHashingSchemes(directoryPageUrlCodec.read(rest).keys)
  const rows = Math.ceil(keys.length / COLUMNS)
  const cell = Math.min(width / 3 / COLUMNS, height / rows)
  const ring = {
    centre: { x: 0.7 * width, y: height / 2 },
    radius: height / 2 - 12,
    size: DIRECTORY_PAGE_ID_SPACE_SIZE,
  }
  return (
    <>
      <circle cx={ring.centre.x} cy={ring.centre.y} r={ring.radius} fill="none" stroke="var(--line)" strokeWidth={3} />
      {after.map((id) => {
        const { x, y } = ringPointAtId(ring, id)
        return <circle key={id} cx={x} cy={y} r={6} fill="var(--paper)" stroke="var(--ink-2)" strokeWidth={1.5} />
      })}
      {keys.map((key, i) => (
        <g key={key}>
          <Key
            x={(1.5 + (i % COLUMNS)) * cell}
            y={height / 2 + (Math.floor(i / COLUMNS) - (rows - 1) / 2) * cell}
            size={cell}
            moved={modulo.moved.has(key)}
          />
          <Key {...ringPointAtId(ring, key, -14)} size={10} moved={hashing.moved.has(key)} />
        </g>
      ))}
    </>
  )
}

function Key({ x, y, size, moved }: { x: number; y: number; size: number; moved: boolean }) {
  return (
    <g transform={`translate(${x} ${y})`}>
      {moved && (
        <rect {...rectCenteredAt(ORIGIN_POINT, size - 2)} rx={2} fill="var(--chg-tint)" stroke="var(--chg-line)" />
      )}
      <path d={createDiamondSvgPath(ORIGIN_POINT, 0.28 * size)} fill="var(--key)" />
    </g>
  )
}
