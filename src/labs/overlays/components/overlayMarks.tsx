import { formatCount } from '../../../engine/text/plural.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import { paintLine, paintShape, TONES } from '../../../scene/graphics/tones.ts'
import { FigureArrow } from '../../../ui/marks/FigureArrow.tsx'
import { FigureText, SmallFigureText } from '../../../ui/marks/FigureText.tsx'
import { svgDiamondPath } from '../layout/curves.ts'
import type { IdDigitComparedWithKey } from '../layout/digitBoxes.ts'
import { HOP_NUMBER_CIRCLE_RADIUS, type OverlayHopArrowShape } from '../layout/messageLayout.ts'
import { isRequestTargetAKey, type OverlayRequestProgress } from '../model/requestProgress.ts'
import type { OverlayScene } from '../scene.ts'

/** The looks that several figures, or a figure and the legend, share. */
export const OVERLAY_PAINTS = {
  stored: { fill: TONES.key.line, stroke: TONES.inverse.line },
  pointer: { ...paintLine('key', 1.8), fill: TONES.strong.tint },
  changed: paintShape('changed', 1.5),
  neighbors: { ...paintShape('faint'), fill: 'var(--band-a)' },
  given: { ...paintShape('joining', 2), strokeDasharray: '6 4' },
  vacant: { fill: 'url(#hatch-fail)' },
}

/** Draws the path of a query so far, as numbered arrows. */
export function OverlayHopArrows({ hops }: { hops: readonly OverlayHopArrowShape[] }) {
  return (
    <>
      {hops.map(({ number, path }) => (
        <FigureArrow key={number} path={path} width={1.6} data-hop={number} />
      ))}
      {hops.map(
        ({ number, at }) =>
          at && (
            <g key={number}>
              <circle cx={at.x} cy={at.y} r={HOP_NUMBER_CIRCLE_RADIUS} {...paintShape('plain')} />
              <SmallFigureText {...at} text={number} anchor="middle" />
            </g>
          ),
      )}
    </>
  )
}

/** Marks the target of a request, with a diamond for a key or a small circle for any other ID. */
export function DhtRequestTargetMarker({ request, at }: { request: OverlayRequestProgress; at: Point }) {
  return isRequestTargetAKey(request) ? (
    <path d={svgDiamondPath(at, 7.5)} {...paintLine('strong', 1.5)} fill={TONES.key.line} />
  ) : (
    <circle cx={at.x} cy={at.y} r={4} {...OVERLAY_PAINTS.pointer} />
  )
}

/** Draws the points of the stored keys and of the request's target. */
export function CanKeyMarkers({ keys, request }: Pick<OverlayScene, 'keys'> & { request?: OverlayRequestProgress }) {
  const target = keys.find(({ key }) => key === request?.task.key)
  const diamonds = keys.map((one) => (one === target ? '' : svgDiamondPath(one.at, keys.length > 80 ? 3 : 6)))
  return (
    <>
      <path d={diamonds.join('')} {...OVERLAY_PAINTS.stored} />
      {request && target && <DhtRequestTargetMarker request={request} at={target.at} />}
      {keys.map(
        ({ key, label }) => label && <SmallFigureText key={key} {...label} text={key} anchor="middle" tone="key" />,
      )}
    </>
  )
}

/** Says how many nodes at the start of a path are left out of a list. Draws nothing if the list is complete. */
export function OmittedNodeCountLabel({ count, ...at }: Point & { count: number }) {
  return count > 0 && <SmallFigureText {...at} text={formatCount(count, 'earlier node')} tone="muted" />
}

const DIGIT_LOOKS = {
  plain: { box: paintShape('faint'), text: { weight: 500 } },
  prefix: { box: paintShape('key', 1.6), text: { weight: 700, tone: 'key' } },
  difference: { box: { fill: TONES.strong.line }, text: { weight: 700, tone: 'inverse' } },
} as const

interface IdDigitRowProps extends Point {
  boxes: readonly IdDigitComparedWithKey[]
  /** The distance between the left edges of two adjacent digits. */
  pitch: number
  height: number
  marks: 'prefix' | 'difference'
}

/**
 * Draws an ID digit by digit, vertically centered on `y`. Highlights either the prefix shared with the key or the
 * digits that differ from the key.
 */
export function IdDigitRow({ x, y, boxes, pitch, height, marks }: IdDigitRowProps) {
  return boxes.map(({ digit, isPrefix, differs }, i) => {
    const isMarked = marks === 'prefix' ? isPrefix : differs
    const look = DIGIT_LOOKS[isMarked ? marks : 'plain']
    return (
      <g key={i} data-marked={isMarked || undefined}>
        {digit !== '…' && (
          <rect x={x + i * pitch} y={y - height / 2} width={pitch - 2} height={height} rx={3} {...look.box} />
        )}
        <FigureText x={x + (i + 0.5) * pitch - 1} y={y} text={digit} font="code" anchor="middle" {...look.text} />
      </g>
    )
  })
}
