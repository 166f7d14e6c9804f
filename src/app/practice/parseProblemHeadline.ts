import type { Sentence } from '../../engine/record/stepNote.ts'
import { parseKeyStepHeadline } from '../../narration/story/keyStepClaims.ts'

/** In a problem's headline, every name in brackets is a node. */
export function parseProblemHeadline(headline: Sentence | string): Sentence {
  if (typeof headline !== 'string') return headline
  const nodes = [...headline.matchAll(/\[([^\]]+)\]/g)].map(([, node = '']) => node)
  // No-break spaces keep "m = 6" on one line.
  return parseKeyStepHeadline(headline.replaceAll(' = ', '\u00a0=\u00a0'), nodes)
}
