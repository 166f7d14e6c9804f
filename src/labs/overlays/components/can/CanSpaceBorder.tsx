import { CAN_AXES, CAN_SPACE_SIDE_LENGTH } from '../../../../protocols/overlays/can/zones.ts'
import { estimateTextWidth } from '../../../../scene/graphics/fitText.ts'
import { type PixelRect, rectCenter } from '../../../../scene/graphics/geometry.ts'
import type { CanLayout } from '../../layout/canLayout.ts'
import { CAN_BORDER_WIDTH } from '../../layout/canLayout.ts'
import { svgBoxPath } from '../../layout/curves.ts'
import { OVERLAY_FONT_SIZE, OVERLAY_LINE_HEIGHT } from '../../layout/overlayLayout.ts'
import styles from '../figure.module.css'
import { OverlayLabel } from '../OverlayLabel.tsx'

interface CanSpaceBorderProps {
  plan: CanLayout
  dimensions: number
}

/**
 * Draws the border around CAN's square. The space wraps around, so each side of the border names the nodes at the
 * opposite edge. Also draws the coordinates and, with more than two dimensions, a caption that says which 2-D slice is
 * shown.
 */
export function CanSpaceBorder({ plan: { square, tiles, slice }, dimensions }: CanSpaceBorderProps) {
  const { x, y, width, height } = square
  const isStrip = dimensions === 1
  const beyond = tiles.flatMap(({ id, zone: { low, high }, box, isDead }) =>
    [
      low[0] === 0 && { ...box, x: x + width, width: CAN_BORDER_WIDTH },
      high[0] === CAN_SPACE_SIDE_LENGTH && { ...box, x: x - CAN_BORDER_WIDTH, width: CAN_BORDER_WIDTH },
      low[1] === 0 && { ...box, y: y - CAN_BORDER_WIDTH, height: CAN_BORDER_WIDTH },
      high[1] === CAN_SPACE_SIDE_LENGTH && { ...box, y: y + height, height: CAN_BORDER_WIDTH },
    ].flatMap((cell) => (cell && !isDead ? { id, cell } : [])),
  )
  return (
    <>
      <path className={styles.rim} d={beyond.map(({ cell }) => svgBoxPath(cell)).join('')} />
      {beyond.map(
        ({ id, cell }, i) =>
          estimateTextWidth(String(id), OVERLAY_FONT_SIZE) + 3 < cell.width &&
          cell.height >= OVERLAY_LINE_HEIGHT && (
            <OverlayLabel key={i} {...rectCenter(cell)} anchor="middle" tone="faint">
              {id}
            </OverlayLabel>
          ),
      )}
      {(width < 160 ? [0, 1] : [0, 0.25, 0.5, 0.75, 1]).map((part) => (
        <g key={part}>
          <OverlayLabel
            x={x + part * width}
            y={y + height + (isStrip ? 0 : CAN_BORDER_WIDTH) + 12}
            anchor="middle"
            tone="faint"
          >
            {part === 1 ? `x = ${CAN_SPACE_SIDE_LENGTH}` : part * CAN_SPACE_SIDE_LENGTH}
          </OverlayLabel>
          {!isStrip && (
            <OverlayLabel x={x - CAN_BORDER_WIDTH - 5} y={y + (1 - part) * height} anchor="end" tone="faint">
              {part * CAN_SPACE_SIDE_LENGTH}
            </OverlayLabel>
          )}
        </g>
      ))}
      {slice.length > 0 && (
        <OverlayLabel x={x + width / 2} y={y - CAN_BORDER_WIDTH - 13} anchor="middle" tone="strong">
          {`2-D slice of the ${dimensions}-D space at ${slice.map((at, i) => `${CAN_AXES[i + 2]} = ${Number(at.toFixed(1))}`).join(', ')}`}
        </OverlayLabel>
      )}
    </>
  )
}

/**
 * A note beside CAN's square. If some nodes are drawn outside the square, the note says why. Otherwise it explains that
 * the space wraps around.
 */
export function CanFigureSideNote({ plan: { aside, slice }, box }: { plan: CanLayout; box: PixelRect }) {
  const lines = aside
    ? [slice.length > 0 ? 'Not in this slice' : 'No zone yet']
    : box.width > 270
      ? ['The space wraps around (a torus)', 'The border shows the opposite edge.']
      : ['Edges wrap', 'The border', 'shows the', 'opposite edge.']
  return lines.map((line, i) => (
    <OverlayLabel key={line} x={box.x} y={box.y + 8 + i * OVERLAY_LINE_HEIGHT} tone={i === 0 ? 'strong' : 'plain'}>
      {line}
    </OverlayLabel>
  ))
}
