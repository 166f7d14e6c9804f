import { isRectClearOfObstacles, type PixelRect } from './geometry.ts'

/** Places labels one after another, so a crowded figure loses the labels that come last. */
export class LabelPlacer {
  readonly #taken: PixelRect[]
  readonly #bounds: PixelRect | undefined

  constructor(obstacles: readonly PixelRect[] = [], bounds?: PixelRect) {
    this.#taken = [...obstacles]
    this.#bounds = bounds
  }

  /**
   * Returns the first candidate that is inside the bounds and covers nothing, and reserves its rectangle.
   *
   * @param isAllowed a further condition, such as not crossing a line.
   */
  place<Candidate extends PixelRect>(
    candidates: Iterable<Candidate>,
    isAllowed?: (candidate: Candidate) => boolean,
  ): Candidate | undefined {
    for (const candidate of candidates) {
      if (!this.#isInBounds(candidate) || !isRectClearOfObstacles(candidate, this.#taken)) continue
      if (isAllowed?.(candidate) === false) continue
      this.#taken.push(candidate)
      return candidate
    }
    return undefined
  }

  #isInBounds({ x, y, width, height }: PixelRect): boolean {
    const area = this.#bounds
    if (area === undefined) return true
    return x >= area.x && y >= area.y && x + width <= area.x + area.width && y + height <= area.y + area.height
  }
}
