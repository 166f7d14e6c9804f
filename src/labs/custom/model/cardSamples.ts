import type { Recording } from '../../../engine/record/recording.ts'
import type { ProtocolModule, ProtocolNodeState } from '../../../protocols/custom/runtime/types.ts'
import { listNodeCardFields, type NodeCardField } from './nodeCards.ts'

/** The contents that a node's card has during a run. The layout sizes the card for them, so it never moves. */
export interface NodeCardSamples {
  readonly node: string
  /** The initial fields, followed by the fields after each step that changed them. */
  readonly fieldLists: readonly (readonly NodeCardField[])[]
  readonly hasTimers: boolean
}

/** Later steps are not measured, so that a long run opens quickly. Their values are shortened if they do not fit. */
const MAX_SAMPLED_STEPS = 500

export function sampleNodeCards(
  recording: Recording<ProtocolNodeState>,
  length: number,
  module: ProtocolModule,
): NodeCardSamples[] {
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
