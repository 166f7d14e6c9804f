import type { Bend } from '../../engine/scenario/bends.ts'

const LINES = ['answer.hedge', 'answer.retry', 'answer.index', 'update.wait', 'ask.keep', 'put.keep', 'keep.if']

/** Lines that can be left out: without some a page is wrong, without others it is late. */
export const bends: readonly Bend[] = LINES.map((line) => ({ line, canGo: true }))
