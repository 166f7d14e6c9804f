import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'

/** The position of the two Merkle trees on the stage, in pixels. */
export interface MerkleTreesPosition {
  readonly left: number
  /** The distance from the bottom of the stage. */
  readonly bottom: number
  /** The size of the trees, excluding their caption. */
  readonly width: number
  readonly height: number
  /** The main figure must become shorter by this many pixels, to make space for the trees. */
  readonly over: number
}

/** How the page shows the stage: in presenter mode, or with the sidebar as tabs below it. */
interface DisplayMode {
  readonly zoom: number
  readonly presenting: boolean
  readonly asTabs: boolean
}

/**
 * If the stage is at least `BESIDE.from` pixels wide, the trees go beside the pseudocode. Otherwise, if it is at least
 * `ABOVE.from` pixels wide, they go above the pseudocode.
 */
const BESIDE = { from: 860, left: 488, right: 28, bottom: 108 } as const
const ABOVE = { from: 560, margin: 40 } as const
/** The height of the trees when they are beside the pseudocode. */
const HEIGHT_BESIDE = 176
/** On a stage shorter than this, the trees beside the pseudocode use `COMPACT_HEIGHT_BESIDE`. */
const SHORT_STAGE_HEIGHT = 480
const COMPACT_HEIGHT_BESIDE = 116
/** The height of the trees when they are above the pseudocode. */
const HEIGHT_ABOVE = 114
const CAPTION_HEIGHT = 30

/**
 * Positions the trees below the figure.
 *
 * @param footerHeight The height of the content below the figure, without the trees.
 * @returns Undefined if the trees do not fit. The state inspector then shows them.
 */
export function positionMerkleTrees(
  { width, height }: ElementSize,
  footerHeight: number,
  { zoom, presenting, asTabs }: DisplayMode,
): MerkleTreesPosition | undefined {
  if (presenting) {
    const treeHeight = HEIGHT_BESIDE * zoom
    const over = Math.max(0, treeHeight + (CAPTION_HEIGHT + 12) * zoom - footerHeight)
    return { left: 48, bottom: 12, width: Math.min(width - 96, 760 * zoom), height: treeHeight, over }
  }
  if (width < ABOVE.from) return undefined
  if (width < BESIDE.from || asTabs) {
    const treeWidth = width - 2 * ABOVE.margin
    const over = HEIGHT_ABOVE + CAPTION_HEIGHT
    return { left: ABOVE.margin, bottom: footerHeight + 4, width: treeWidth, height: HEIGHT_ABOVE, over }
  }
  const treeHeight = height < SHORT_STAGE_HEIGHT ? COMPACT_HEIGHT_BESIDE : HEIGHT_BESIDE
  const over = Math.max(0, treeHeight + CAPTION_HEIGHT + BESIDE.bottom - footerHeight)
  const { left, right, bottom } = BESIDE
  return { left, bottom, width: width - left - right, height: treeHeight, over }
}
