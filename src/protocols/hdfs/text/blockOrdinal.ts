/**
 * Formats a block's position in its file, such as "1st block" for index 0. A plain number would look like a block id.
 */
export function formatBlockPositionInFile(index: number): string {
  const position = index + 1
  const isTeen = Math.floor(position / 10) % 10 === 1
  const suffix = (isTeen ? undefined : ['th', 'st', 'nd', 'rd'][position % 10]) ?? 'th'
  return `${position}${suffix} block`
}
