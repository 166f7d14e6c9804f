import type { DhtId } from '../../../../protocols/dht/identifiers.ts'
import { COORDINATE_AXIS_NAMES, COORDINATE_SPACE_WIDTH } from '../../../../protocols/overlays/can/zones.ts'
import { rectCenter } from '../../../../scene/graphics/geometry.ts'
import { paintLine, TONES } from '../../../../scene/graphics/tones.ts'
import { SmallFigureText } from '../../../../ui/marks/FigureText.tsx'
import type { CanLayout } from '../../layout/canLayout.ts'
import { CAN_BORDER_WIDTH } from '../../layout/canLayout.ts'
import { rectToSvgPath } from '../../layout/curves.ts'
import { DHT_FIGURE_LINE_HEIGHT, estimateDhtTextWidth } from '../../layout/overlayLayout.ts'

interface CanSpaceBorderProps {
  plan: CanLayout
  dimensions: number
  /** The nodes that the current request has visited. */
  route: readonly DhtId[]
}

/** Around a smaller square, the numbers would crowd the route. Its border names only the nodes of the route. */
const MIN_DETAILED_WIDTH = 320

/**
 * Draws the border around CAN's square. The space wraps around, so each side of the border names the nodes at the
 * opposite edge. Also draws the coordinates and, with more than two dimensions, a caption that says which 2-D slice is
 * shown.
 */
export function CanSpaceBorder({ plan: { square, tiles, slice }, dimensions, route }: CanSpaceBorderProps) {
  const { x, y, width, height } = square
  const isStrip = dimensions === 1
  const isDetailed = width >= MIN_DETAILED_WIDTH
  const beyond = tiles.flatMap(({ id, zone: { low, high }, box, isDead }) =>
    [
      low[0] === 0 && { ...box, x: x + width, width: CAN_BORDER_WIDTH },
      high[0] === COORDINATE_SPACE_WIDTH && { ...box, x: x - CAN_BORDER_WIDTH, width: CAN_BORDER_WIDTH },
      low[1] === 0 && { ...box, y: y - CAN_BORDER_WIDTH, height: CAN_BORDER_WIDTH },
      high[1] === COORDINATE_SPACE_WIDTH && { ...box, y: y + height, height: CAN_BORDER_WIDTH },
    ].flatMap((cell) => (cell && !isDead ? { id, cell } : [])),
  )
  return (
    <>
      <path
        {...paintLine('faint')}
        fill={TONES.background.tint}
        strokeDasharray="2 3"
        d={beyond.map(({ cell }) => rectToSvgPath(cell)).join('')}
      />
      {beyond.map(
        ({ id, cell }, i) =>
          (isDetailed || route.includes(id)) &&
          estimateDhtTextWidth(id) + 3 < cell.width &&
          cell.height >= DHT_FIGURE_LINE_HEIGHT && (
            <SmallFigureText key={i} {...rectCenter(cell)} anchor="middle" tone="muted" text={id} />
          ),
      )}
      {(isDetailed ? [0, 0.25, 0.5, 0.75, 1] : [0, 1]).map((part) => (
        <g key={part}>
          <SmallFigureText
            x={x + part * width}
            y={y + height + (isStrip ? 0 : CAN_BORDER_WIDTH) + 12}
            anchor="middle"
            tone="muted"
            text={part === 1 ? `x = ${COORDINATE_SPACE_WIDTH}` : part * COORDINATE_SPACE_WIDTH}
          />
          {!isStrip && (
            <SmallFigureText
              x={x - CAN_BORDER_WIDTH - 5}
              y={y + (1 - part) * height}
              anchor="end"
              tone="muted"
              text={part * COORDINATE_SPACE_WIDTH}
            />
          )}
        </g>
      ))}
      {slice.length > 0 && (
        <SmallFigureText
          x={x + width / 2}
          y={y - CAN_BORDER_WIDTH - 13}
          anchor="middle"
          tone="strong"
          text={`2-D slice of the ${dimensions}-D space at ${slice.map((at, i) => `${COORDINATE_AXIS_NAMES[i + 2]} = ${Number(at.toFixed(1))}`).join(', ')}`}
        />
      )}
    </>
  )
}

/**
 * A note beside CAN's square. If some nodes are drawn outside the square, the note says why. Otherwise it explains that
 * the space wraps around.
 */
export function CanFigureSideNote({ plan: { hasNodesAside, slice, margin: box } }: { plan: CanLayout }) {
  const lines = hasNodesAside
    ? [slice.length > 0 ? 'Not in this slice' : 'No zone yet']
    : box.width > 270
      ? ['The space wraps around (a torus)', 'The border shows the opposite edge.']
      : ['Edges wrap', 'The border', 'shows the', 'opposite edge.']
  return lines.map((line, i) => (
    <SmallFigureText
      key={line}
      x={box.x}
      y={box.y + 8 + i * DHT_FIGURE_LINE_HEIGHT}
      tone={i === 0 ? 'strong' : 'plain'}
      text={line}
    />
  ))
}
