/**
 * A color and pattern (solid, stripes, dots, crosses or bars) that distinguishes items such as reducers or machines.
 * There are five styles. Further items reuse them and are distinguished by their letters.
 */
export type CategoryStyle = 1 | 2 | 3 | 4 | 5

const STYLE_COUNT = 5

/** Returns the style of item number `index`, counted from 0. */
export function getCategoryStyleForIndex(index: number): CategoryStyle {
  return ((index % STYLE_COUNT) + 1) as CategoryStyle
}

/** Returns the SVG fill for a style. The patterns are defined in `SharedSvgDefs`. */
export function getSvgFillForCategory(look: CategoryStyle): string {
  return look === 1 ? 'var(--cat-1)' : `url(#pattern-cat-${look})`
}
