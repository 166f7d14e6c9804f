/** A block by its position in a file: "1st block" for index 0. A plain number would be mistaken for a block ID. */
export function nthBlock(index: number): string {
  const place = index + 1
  const isTeen = Math.floor(place / 10) % 10 === 1
  const suffix = (isTeen ? undefined : ['th', 'st', 'nd', 'rd'][place % 10]) ?? 'th'
  return `${place}${suffix} block`
}
