import { isNodeCrashed } from '../../../engine/kernel/world.ts'
import { areSeparatedByPartition } from '../../../engine/network/partition.ts'
import type { MesosFrame } from '../typedRun.ts'

/** Returns why a master gets no heartbeats from a node, or undefined if nothing prevents them. */
export function findOutage(frame: MesosFrame, node: string, master: string): 'crashed' | 'unreachable' | undefined {
  if (isNodeCrashed(frame, node)) return 'crashed'
  return areSeparatedByPartition(frame.networkPartition, node, master) ? 'unreachable' : undefined
}

/** A belief that is only one message behind is not marked as wrong. */
export const isExchangingMessages = (frame: MesosFrame, a: string, b: string): boolean =>
  frame.inFlight.some(({ from, to }) => (from === a && to === b) || (from === b && to === a))
