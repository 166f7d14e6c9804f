/**
 * Returns the attributes of a square SVG `<pattern>` tile. They include a `viewBox` because of a Firefox bug: under the
 * CSS `zoom` of presenter mode, Firefox enlarges the tile but not
 * its content if the attribute is missing.
 */
export function patternTileAttributes(size: number) {
  return { width: size, height: size, viewBox: `0 0 ${size} ${size}`, patternUnits: 'userSpaceOnUse' }
}
