/**
 * A color and pattern (solid, stripes, dots, crosses or bars) that distinguishes items such as reducers or machines.
 * There are five styles. Further items reuse them and are distinguished by their letters.
 */
export type Look = 1 | 2 | 3 | 4 | 5

const LOOKS = 5

/** Returns the style of item number `index`, counted from 0. */
export function lookOf(index: number): Look {
  return ((index % LOOKS) + 1) as Look
}

/** Returns the SVG fill for a style. The patterns are defined in `FigureDefs`. */
export function fillOfLook(look: Look): string {
  return look === 1 ? 'var(--cat-1)' : `url(#pattern-cat-${look})`
}
