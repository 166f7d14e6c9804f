import { useMemo } from 'react'
import type { Frame } from '../../../engine/record/frame.ts'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { useView } from '../../../store/view.ts'
import { useSelectedNode } from '../../../ui/hooks/useSelectedNode.ts'
import { findLookupComparison } from '../model/lookupComparison.ts'
import { useChordRun } from '../typedRun.ts'

/**
 * Returns the node that the inspector shows. A node that the user has selected has priority.
 *
 * Otherwise the inspector follows the node that has just forwarded a lookup, in three cases: the node searched its
 * fingers, it retried after a timeout, or two lookups are being compared.
 */
export function useInspectedChordNode(): DhtId | undefined {
  const selected = useSelectedNode() as DhtId | undefined
  const chosen = useView((view) => view.selected)
  const { frame, scenario } = useChordRun() ?? {}
  const routingNode = useMemo(() => frame && scenario && findRoutingNode(frame, scenario.config), [frame, scenario])
  return chosen === selected && chosen !== undefined ? selected : (routingNode ?? selected)
}

function findRoutingNode(frame: Frame<ChordState>, config: ChordConfig): DhtId | undefined {
  const { last } = frame
  if (last === undefined || last.node === null) return undefined
  if (last.notes.some(({ line }) => line === 'timeout.retry')) return last.node as DhtId
  const isForwardLine = (line: string | undefined) => line === 'lookup.forward' || line === 'lookup.last'
  if (last.sent.length === 0 || !last.notes.some(({ line }) => isForwardLine(line))) return undefined
  const searched = last.notes.some(({ line }) => line === 'closest.if')
  return searched || findLookupComparison(frame, config) !== undefined ? (last.node as DhtId) : undefined
}
