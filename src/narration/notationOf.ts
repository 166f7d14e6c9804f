import { type Notation, PLAIN_NOTATION } from '../engine/record/notation.ts'
import type { ProtocolNarration } from '../engine/run/protocol.ts'

/** Returns the notation of a scenario, a recording or a frame. */
export const notationOf = (
  { narration }: { readonly narration?: Pick<ProtocolNarration<unknown, unknown>, 'notation'> },
  { config }: { readonly config?: unknown },
): Notation => narration?.notation?.(config) ?? PLAIN_NOTATION
