import { distinctItems } from '../../../engine/text/collections.ts'
import type { DisplayedStepDetails } from '../../../scene/frameFocus.ts'
import type { ChordFrame } from '../typedRun.ts'

/** Matches a chip such as "[25]", or a number after its noun, such as "node 60". */
const NAMED_NODE = /\[(\d+)\]|\bnode (\d+)/gi

/** Adds the nodes that a key step's headline names to the nodes of the step, so that the figure does not dim them. */
export function withNodesOfHeadline(step: DisplayedStepDetails, frame: ChordFrame, claim = ''): DisplayedStepDetails {
  const named = [...claim.matchAll(NAMED_NODE)]
    .map(([, chip, plain]) => Number(chip ?? plain))
    .filter((id) => frame.status(id) !== undefined)
  return { ...step, nodes: distinctItems([...step.nodes, ...named]) }
}
