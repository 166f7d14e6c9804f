import { pairs } from 'd3-array'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { ScenarioAction } from '../../../engine/scenario/scenario.ts'
import { isNotUndefined } from '../../../engine/text/collections.ts'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type { ChordOperation, ChordState } from '../../../protocols/chord/messages.ts'
import { addTestedFingersToChordHop } from '../../../protocols/chord/node/traceHop.ts'
import { successorListOf } from '../../../protocols/chord/state.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { toCheckedDhtLookup } from '../../../protocols/dht/lookupResults.ts'
import type { DisplayedStepDetails } from '../../../scene/frameFocus.ts'
import type { ChordFrame } from '../typedRun.ts'
import { listJoinedChordNodes } from './contacts.ts'
import type { LookupPreview, PreviewedHop } from './lookupPreview.ts'

/** The result of the user's last action. It replaces the marks of the last step, which is often mere maintenance. */
export interface SettledRing {
  readonly focus: DisplayedStepDetails
  /** The node whose finger table is shown. */
  readonly subject: DhtId
  readonly lookup?: LookupPreview
}

const focusOn = (nodes: readonly DhtId[]): DisplayedStepDetails => ({
  lastStep: undefined,
  nextArrival: undefined,
  changes: [],
  nodes,
})

export const describeSelectionOnSettledRing = (id: DhtId): SettledRing => ({ focus: focusOn([id]), subject: id })

/** Finds the pointer that each hop of a finished lookup has followed. */
function traceHops(frame: ChordFrame, config: ChordConfig, key: DhtId, path: readonly DhtId[]): PreviewedHop[] {
  const { routing, fingerRule = 'beforeKey', firstFinger = 0 } = config
  return pairs(path).map(([from, next]) => {
    const state = frame.state(from) as ChordState
    const owner = next === path.at(-1) && successorListOf(state).includes(next)
    return {
      ...addTestedFingersToChordHop(state, from, key, { next, owner }, { routing, fingerRule, firstFinger }),
      from,
    }
  })
}

/** Returns undefined if the last step explains more, as it does after a lookup that has failed or taken a detour. */
export function describeSettledRing(
  frame: ChordFrame,
  config: ChordConfig,
  action: ScenarioAction | undefined,
): SettledRing | undefined {
  const operation = frame.operations.at(-1)
  if (action?.do === 'lookup' && operation) {
    const { from, key, owner, path, ok, timeouts } = toCheckedDhtLookup(operation)
    if (!ok || owner === null || timeouts || !path.every((id) => isNodeUp(frame, id))) return undefined
    const { routing = config.routing } = operation.description as ChordOperation
    const hops = traceHops(frame, { ...config, routing }, key, path)
    return { focus: focusOn(path), subject: from, lookup: { from, key, owner, hops } }
  }
  const id = action?.node
  if (typeof id !== 'number') return undefined
  const joined = listJoinedChordNodes(frame)
  // The node before a missing node is the one that has closed the gap.
  const subject = joined.findLast((member) => member <= id) ?? joined.at(-1)
  if (subject === undefined) return undefined
  const { predecessor, successor } = frame.state(subject) ?? {}
  const neighbors = [subject === id ? predecessor : undefined, successor].map((one) => one ?? undefined)
  return { focus: focusOn([subject, ...neighbors.filter(isNotUndefined)]), subject }
}
