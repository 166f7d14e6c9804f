import type { ComponentProps } from 'react'
import { patternTileAttributes } from '../dom/patternTile.ts'

interface FillPatternProps extends ComponentProps<'pattern'> {
  /** The name of a color in `tokens.css`. Its `-tint` variant fills the background of the pattern. */
  color: string
  size?: number
}

/** An SVG pattern that repeats `children` in square tiles. */
export function FillPattern({ color, size = 6, children, ...attributes }: FillPatternProps) {
  return (
    <pattern {...attributes} {...patternTileAttributes(size)}>
      <rect width={size} height={size} fill={`var(--${color}-tint)`} />
      {children}
    </pattern>
  )
}

/** An SVG pattern of diagonal stripes. */
export function StripePattern({
  stripeWidth,
  opacity,
  size = 6,
  ...pattern
}: FillPatternProps & { stripeWidth: number }) {
  return (
    <FillPattern {...pattern} size={size} patternTransform="rotate(45)">
      <rect width={stripeWidth} height={size} fill={`var(--${pattern.color})`} opacity={opacity} />
    </FillPattern>
  )
}
