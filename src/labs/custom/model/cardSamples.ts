import type { Recording } from '../../../engine/record/recording.ts'
import type { ProtocolModule, ProtocolNodeState } from '../../../protocols/custom/runtime/types.ts'
import { describeNodeState, type NodeCardContent } from './nodeCards.ts'

/**
 * Everything that a node's card shows during a run. The layout makes the card large enough for all of it, so the card
 * never changes its size.
 */
export interface NodeCardContentsOverRun {
  readonly node: string
  /** The initial content, followed by the content after each step that changed the state. */
  readonly contents: readonly NodeCardContent[]
  readonly hasTimers: boolean
}

/**
 * Only this many steps determine the size of the cards, so that a long run opens quickly. Values of later steps are
 * shortened if they do not fit.
 */
const MAX_SAMPLED_STEPS = 500

export function collectNodeCardContents(
  recording: Recording<ProtocolNodeState>,
  length: number,
  module: ProtocolModule,
): NodeCardContentsOverRun[] {
  const steps = recording.steps.slice(0, Math.min(length, MAX_SAMPLED_STEPS))
  const nodesWithTimers = new Set(recording.timers.map(({ node }) => node))
  return module.nodes.map((node, index) => ({
    node,
    hasTimers: nodesWithTimers.has(node),
    contents: [
      describeNodeState(module, node, module.initialStates[index] ?? {}),
      ...steps.flatMap(({ node: actor, before, after }) =>
        actor === node && after !== undefined && after !== before
          ? [describeNodeState(module, node, after, before)]
          : [],
      ),
    ],
  }))
}
