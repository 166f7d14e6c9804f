/**
 * Returns the attributes of a square SVG `<pattern>` tile. They include a `viewBox` because of a Firefox bug: without
 * it, the CSS `zoom` of presenter mode enlarges the tile but not the tile's content.
 */
export function patternTileAttributes(size: number) {
  return { width: size, height: size, viewBox: `0 0 ${size} ${size}`, patternUnits: 'userSpaceOnUse' }
}
