import { Fragment, memo } from 'react'
import { FillPattern, StripePattern } from './FillPattern.tsx'

/** The arrowheads and fill patterns of all figures. The page renders them once, and figures refer to them by id. */
export const SharedSvgDefs = memo(function SharedSvgDefs() {
  return (
    <svg width="0" height="0" aria-hidden="true" className="visually-hidden">
      <defs>
        {drawArrowHeads(1)}
        {['cat-1', 'cat-2', 'cat-3', 'cat-4', 'cat-5'].map((color) => (
          <Fragment key={color}>
            <StripePattern id={`stripes-${color}`} color={color} stripeWidth={4.8} />
            <FillPattern id={`dots-${color}`} color={color}>
              <circle cx="3" cy="3" r="1.9" fill={`var(--${color})`} />
            </FillPattern>
          </Fragment>
        ))}
        <pattern id="pattern-cat-2" href="#stripes-cat-2" />
        <pattern id="pattern-cat-3" href="#dots-cat-3" />
        <FillPattern id="pattern-cat-4" color="cat-4">
          <path d="M0 3H6M3 0V6" stroke="var(--cat-4)" strokeWidth="1.6" />
        </FillPattern>
        <FillPattern id="pattern-cat-5" color="cat-5">
          <rect width="6" height="3" fill="var(--cat-5)" />
        </FillPattern>
        <StripePattern id="hatch-moving" color="chg" size={5} stripeWidth={2.2} />
        <StripePattern id="hatch-fail" color="fail" stripeWidth={2} opacity=".55" />
      </defs>
    </svg>
  )
})

const ARROW_HEADS = {
  pale: { color: 'line-2', size: 8 },
  message: { color: 'msg' },
  route: { color: 'ink-3', size: 9 },
  finger: { color: 'ink-2', size: 10 },
  waiting: { color: 'ink-3' },
  recomputed: { color: 'join', size: 10 },
  new: { color: 'chg-line', isOpen: true },
} as const

const getArrowHeadId = (name: string, zoom: number) => `head-${name}${zoom > 1 ? `-${Math.round(100 * zoom)}` : ''}`

/** Returns the `markerEnd` of a line that is drawn at this zoom. The figure must render `EnlargedArrowHeads`. */
export const getArrowHeadUrl = (name: keyof typeof ARROW_HEADS, zoom = 1): string =>
  `url(#${getArrowHeadId(name, zoom)})`

/** A marker has a fixed size, so a figure with thicker lines needs its own arrowheads. */
export function EnlargedArrowHeads({ zoom }: { zoom: number }) {
  return zoom > 1 && <defs>{drawArrowHeads(zoom)}</defs>
}

function drawArrowHeads(zoom: number) {
  return Object.entries(ARROW_HEADS).map(([name, head]) => (
    <ArrowHead key={name} id={getArrowHeadId(name, zoom)} zoom={zoom} {...head} />
  ))
}

const SOLID_HEAD = 'M1 1 9 5 1 9z'
/**
 * The open arrowhead is a filled shape, not a stroked line. In WebKit, a stroked arrowhead would inherit the dashes of
 * its line.
 */
const OPEN_HEAD = 'M1.4 .2 11 5 1.4 9.8 .6 8.2 7 5 .6 1.8z'

interface ArrowHeadProps {
  id: string
  color: string
  zoom: number
  isOpen?: boolean
  size?: number
}

function ArrowHead({ id, color, zoom, isOpen = false, size = isOpen ? 11 : 12 }: ArrowHeadProps) {
  return (
    <marker
      id={id}
      viewBox="0 0 10 10"
      refX="8.2"
      refY="5"
      markerWidth={size * zoom}
      markerHeight={size * zoom}
      markerUnits="userSpaceOnUse"
      orient="auto-start-reverse"
    >
      <path d={isOpen ? OPEN_HEAD : SOLID_HEAD} fill={`var(--${color})`} stroke="none" />
    </marker>
  )
}
