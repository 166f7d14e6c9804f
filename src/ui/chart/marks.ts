import { type SymbolType, symbol, symbolCircle, symbolDiamond, symbolSquare, symbolTriangle, symbolWye } from 'd3-shape'

const SHAPES: readonly SymbolType[] = [symbolCircle, symbolSquare, symbolTriangle, symbolDiamond, symbolWye]

const DASHES = ['5 6', '2 4', '9 4 2 4'] as const

/** Returns the SVG path of a curve's point marker, centered on (0, 0). */
export function markPath(mark: number): string {
  return symbol(SHAPES[mark % SHAPES.length] as SymbolType, 46)() ?? ''
}

/** Returns the `stroke-dasharray` of a reference curve. */
export function dashes(mark: number): string {
  return DASHES[mark % DASHES.length] as string
}
