import { shortenBlockId } from './hdfsViewModel.ts'

/** `figure.module.css` defines this many colors. Further blocks repeat them, and differ by their labels. */
const BLOCK_COLOR_COUNT = 6

/** Returns the value for `data-block-color`. A block has the same color in every figure and sentence. */
export const colorOfBlock = (id = ''): number =>
  ((Number.parseInt(shortenBlockId(id), 10) || 1) - 1) % BLOCK_COLOR_COUNT
