import type { ElementSize } from '../../../ui/useSize.ts'
import type { Cast } from '../picture/row.ts'

/** The division of a wide, short stage in presenter mode. It is the same at every step of a run. */
export interface Projection {
  /** The size of the area for clients and replicas, which starts in the upper left corner. */
  readonly figure: ElementSize
  /**
   * The position of the replies and the explanation of a wrong result. They go below the figure if no client is there.
   */
  readonly notes: 'beside' | 'under'
  /** Whether half of the stage is reserved for two Merkle trees. */
  readonly trees: boolean
}

/** This layout applies to stages at least `MIN_WIDTH` wide and shorter than `MAX_HEIGHT`, in pixels before zoom. */
const WIDE = 800
const LOW = 480
/** The width of the notes beside the figure, and their height below it. */
const BESIDE = 222
const UNDER = 66
/** The fraction of the width that the replicas get beside the trees, and the number of nodes that fit there. */
const HALF = 0.5
const FEW = 4

/** @param isCompared Whether replicas compare Merkle trees at any time in the run. */
export function projectionOf(
  { replicas, others, bottom }: Pick<Cast, 'replicas' | 'others' | 'bottom'>,
  { width, height }: ElementSize,
  zoom: number,
  isCompared: boolean,
): Projection | undefined {
  if (width < WIDE * zoom || height >= LOW * zoom) return undefined
  if (isCompared && replicas.length + others.length <= FEW)
    return { figure: { width: width * HALF, height }, notes: 'beside', trees: true }
  return bottom.length > 0
    ? { figure: { width: width - BESIDE * zoom, height }, notes: 'beside', trees: false }
    : { figure: { width, height: height - UNDER * zoom }, notes: 'under', trees: false }
}

/** The height of the header above the trees and the margin around the notes, before zoom. */
const HEAD = 66
const EDGE = 32

/** Returns the size of the two Merkle trees beside the figure. */
export function treesBeside({ figure }: Projection, { width }: ElementSize, zoom: number): ElementSize {
  return { width: width - figure.width - EDGE * zoom, height: figure.height - HEAD * zoom }
}
