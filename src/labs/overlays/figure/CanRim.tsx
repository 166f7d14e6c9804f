import { CAN_AXES, CAN_SIDE_LENGTH } from '../../../protocols/overlays/can/zones.ts'
import { estimateTextWidth } from '../../../scene/fitText.ts'
import type { PixelRect } from '../../../scene/geometry.ts'
import type { CanPlan } from '../drawing/canPlan.ts'
import { RIM } from '../drawing/canPlan.ts'
import { boxPath } from '../drawing/curves.ts'
import { LINE, SMALL } from '../drawing/plan.ts'
import { centreOf } from '../drawing/torus.ts'
import styles from './figure.module.css'
import { Words } from './Words.tsx'

/**
 * Draws the border of the square: the nodes at the opposite edge, the coordinates, and the slice shown if there are
 * more than two dimensions.
 */
export function CanRim({ plan: { square, tiles, slice }, dimensions }: { plan: CanPlan; dimensions: number }) {
  const { x, y, width, height } = square
  const isStrip = dimensions === 1
  const beyond = tiles.flatMap(({ id, zone: { low, high }, box, isDead }) =>
    [
      low[0] === 0 && { ...box, x: x + width, width: RIM },
      high[0] === CAN_SIDE_LENGTH && { ...box, x: x - RIM, width: RIM },
      low[1] === 0 && { ...box, y: y - RIM, height: RIM },
      high[1] === CAN_SIDE_LENGTH && { ...box, y: y + height, height: RIM },
    ].flatMap((cell) => (cell && !isDead ? { id, cell } : [])),
  )
  return (
    <>
      <path className={styles.rim} d={beyond.map(({ cell }) => boxPath(cell)).join('')} />
      {beyond.map(
        ({ id, cell }, i) =>
          estimateTextWidth(String(id), SMALL) + 3 < cell.width &&
          cell.height >= LINE && (
            <Words key={i} {...centreOf(cell)} anchor="middle" tone="faint">
              {id}
            </Words>
          ),
      )}
      {(width < 160 ? [0, 1] : [0, 0.25, 0.5, 0.75, 1]).map((part) => (
        <g key={part}>
          <Words x={x + part * width} y={y + height + (isStrip ? 0 : RIM) + 12} anchor="middle" tone="faint">
            {part === 1 ? `x = ${CAN_SIDE_LENGTH}` : part * CAN_SIDE_LENGTH}
          </Words>
          {!isStrip && (
            <Words x={x - RIM - 5} y={y + (1 - part) * height} anchor="end" tone="faint">
              {part * CAN_SIDE_LENGTH}
            </Words>
          )}
        </g>
      ))}
      {slice.length > 0 && (
        <Words x={x + width / 2} y={y - RIM - 13} anchor="middle" tone="strong">
          {`2-D slice of the ${dimensions}-D space at ${slice.map((at, i) => `${CAN_AXES[i + 2]} = ${Number(at.toFixed(1))}`).join(', ')}`}
        </Words>
      )}
    </>
  )
}

/** A note beside the square. It explains why some nodes are drawn there or, if there are none, explains the border. */
export function CanMargin({ plan: { aside, slice }, box }: { plan: CanPlan; box: PixelRect }) {
  const lines = aside
    ? [slice.length > 0 ? 'Not in this slice' : 'No zone yet']
    : box.width > 270
      ? ['The space wraps around (a torus)', 'The border shows the opposite edge.']
      : ['Edges wrap', 'The border', 'shows the', 'opposite edge.']
  return lines.map((line, i) => (
    <Words key={line} x={box.x} y={box.y + 8 + i * LINE} tone={i === 0 ? 'strong' : 'plain'}>
      {line}
    </Words>
  ))
}
