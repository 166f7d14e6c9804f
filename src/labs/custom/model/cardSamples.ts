import type { Recording } from '../../../engine/record/recording.ts'
import type { ProtocolModule, ProtocolNodeState } from '../../../protocols/custom/runtime/types.ts'
import { listNodeCardFields, type NodeCardField } from './nodeCards.ts'

/**
 * Everything that a node's card shows during a run. The layout makes the card large enough for all of it, so the card
 * never changes its size.
 */
export interface NodeCardContentsOverRun {
  readonly node: string
  /** The initial fields, followed by the fields after each step that changed them. */
  readonly fieldLists: readonly (readonly NodeCardField[])[]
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
    fieldLists: [
      listNodeCardFields(module, node, module.initialStates[index] ?? {}),
      ...steps.flatMap(({ node: actor, before, after }) =>
        actor === node && after !== undefined && after !== before
          ? [listNodeCardFields(module, node, after, before)]
          : [],
      ),
    ],
  }))
}
