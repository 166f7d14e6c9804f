import { type SymbolType, symbol, symbolCircle, symbolDiamond, symbolSquare, symbolTriangle, symbolWye } from 'd3-shape'

const SHAPES: readonly SymbolType[] = [symbolCircle, symbolSquare, symbolTriangle, symbolDiamond, symbolWye]

const DASHES = ['5 6', '2 4', '9 4 2 4'] as const

/** Returns the SVG path of a curve's point marker, centered on (0, 0). */
export function getMarkerPath(markerIndex: number): string {
  return symbol(SHAPES[markerIndex % SHAPES.length] as SymbolType, 46)() ?? ''
}

/** Returns the `stroke-dasharray` of a reference curve. */
export function getDashPattern(markerIndex: number): string {
  return DASHES[markerIndex % DASHES.length] as string
}
