/**
 * The attributes of a square `<pattern>` tile. Under the CSS `zoom` of presenter mode, Firefox enlarges the tile but not
 * its content, unless the tile has a `viewBox`.
 */
export function patternTileAttributes(size: number) {
  return { width: size, height: size, viewBox: `0 0 ${size} ${size}`, patternUnits: 'userSpaceOnUse' }
}
