import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import type { QuorumParticipants } from './replicaRow.ts'

/**
 * How presenter mode divides a wide, short screen between the figure and the notes. It is the same at every step of a
 * run.
 */
export interface QuorumPresenterModeLayout {
  /** The size of the area for clients and replicas, which starts in the upper left corner. */
  readonly figure: ElementSize
  /**
   * Where the notes go: the replies, and the explanation of a wrong result. They go under the figure only if no client
   * is drawn below the replicas.
   */
  readonly notes: 'beside' | 'under'
  /** Whether half of the stage is reserved for two Merkle trees. */
  readonly trees: boolean
}

/**
 * Presenter mode divides a stage only if the stage is at least `MIN_WIDTH` wide and shorter than `MAX_HEIGHT`, in
 * pixels before zoom.
 */
const MIN_WIDTH = 800
const MAX_HEIGHT = 480
/** The width of the explanatory notes when they are beside the figure. */
const NOTES_WIDTH = 222
/** The height of the explanatory notes when they are below the figure. */
const NOTES_HEIGHT = 66
/**
 * When Merkle trees are shown, the figure gets this fraction of the width. At most `MAX_NODES_WITH_TREES` nodes fit in
 * that space.
 */
const FIGURE_FRACTION_WITH_TREES = 0.5
const MAX_NODES_WITH_TREES = 4

/**
 * Divides the screen between the figure and the notes in presenter mode. Returns undefined unless the screen is wide
 * and short.
 *
 * @param isCompared Whether replicas compare Merkle trees at any time in the run.
 */
export function layOutQuorumForPresenterMode(
  { replicas, others, bottom }: Pick<QuorumParticipants, 'replicas' | 'others' | 'bottom'>,
  { width, height }: ElementSize,
  zoom: number,
  isCompared: boolean,
): QuorumPresenterModeLayout | undefined {
  if (width < MIN_WIDTH * zoom || height >= MAX_HEIGHT * zoom) return undefined
  if (isCompared && replicas.length + others.length <= MAX_NODES_WITH_TREES)
    return { figure: { width: width * FIGURE_FRACTION_WITH_TREES, height }, notes: 'beside', trees: true }
  return bottom.length > 0
    ? { figure: { width: width - NOTES_WIDTH * zoom, height }, notes: 'beside', trees: false }
    : { figure: { width, height: height - NOTES_HEIGHT * zoom }, notes: 'under', trees: false }
}

/** The height of the header above the Merkle trees, before zoom. */
const TREES_HEADER_HEIGHT = 66
const NOTES_MARGIN = 32

/** Returns the size of the two Merkle trees beside the figure. */
export function merkleTreesSizeInPresenterMode(
  { figure }: QuorumPresenterModeLayout,
  { width }: ElementSize,
  zoom: number,
): ElementSize {
  return { width: width - figure.width - NOTES_MARGIN * zoom, height: figure.height - TREES_HEADER_HEIGHT * zoom }
}
