import type { StopKind } from '../../engine/lecture/lecture.ts'
import { toPlainHeadline } from '../../narration/story/plainHeadline.ts'
import { TextWithFormulas, useHasFormulas } from './TextWithFormulas.tsx'

/** The headline of a key step with its formulas, but without highlights and node chips. */
export function PlainHeadline({ claim, stopKind = 'run' }: { claim: string; stopKind?: StopKind }) {
  return <TextWithFormulas text={toPlainHeadline(claim, stopKind, useHasFormulas())} />
}
