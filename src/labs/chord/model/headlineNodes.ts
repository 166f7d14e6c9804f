import { distinctItems } from '../../../engine/text/collections.ts'
import { type DisplayedStepDetails, getDisplayedStepDetails } from '../../../scene/frameFocus.ts'
import type { ChordFrame } from '../typedRun.ts'

/** Matches a chip such as "[25]", or a number after its noun, such as "node 60". */
const NAMED_NODE = /\[(\d+)\]|\bnode (\d+)/gi

/**
 * Adds the nodes that a key step's headline names to the nodes of the step, so that the figure does not dim them.
 *
 * @param headlines the headline of each key step, by step number.
 */
export function getStepDetailsWithHeadline(
  frame: ChordFrame,
  headlines?: ReadonlyMap<number, string>,
): DisplayedStepDetails {
  const step = getDisplayedStepDetails(frame)
  const named = [...(headlines?.get(frame.cursor) ?? '').matchAll(NAMED_NODE)]
    .map(([, chip, plain]) => Number(chip ?? plain))
    .filter((id) => frame.status(id) !== undefined)
  return { ...step, nodes: distinctItems([...step.nodes, ...named]) }
}
