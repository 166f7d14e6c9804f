import type { Frame } from '../../../engine/record/frame.ts'
import type { StateFieldChange } from '../../../engine/record/step.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { isRingDense } from '../../dht/ring/ringNodes.ts'

const POINTERS = ['successor', 'predecessor'] as const

/** The pointers that are highlighted at the end of a run. */
export interface PointerChangesDuringRun {
  /**
   * The point from which changes are counted: the latest crash, or the start if no node crashed. A repair may restore
   * the initial pointers, so counting from the start could miss it.
   */
  readonly since: 'start' | 'crash'
  readonly changes: readonly StateFieldChange[]
}

/** Returns undefined if no pointer of a live node has changed, or if the ring is too dense to draw all changes. */
export function findPointerChangesDuringRun(frame: Frame<ChordState>): PointerChangesDuringRun | undefined {
  if (isRingDense(frame.addresses.length)) return undefined
  const { recording } = frame
  let baseline = frame.cursor
  while (baseline > 0 && recording.step(baseline)?.kind !== 'crash') baseline--
  const changes = (frame.addresses as readonly DhtId[])
    .filter((node) => frame.status(node) === 'up')
    .flatMap((node) => {
      const old = recording.stateAt(node, baseline) as ChordState | undefined
      const current = frame.state(node) as ChordState
      return POINTERS.map((field) => ({ node, field, before: old?.[field] ?? null, after: current[field] }))
    })
    .filter(({ before, after }) => before !== after)
  return changes.length === 0 ? undefined : { since: baseline === 0 ? 'start' : 'crash', changes }
}
