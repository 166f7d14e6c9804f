import { useMemo } from 'react'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { useView } from '../../../store/view.ts'
import { useSelectedNode } from '../../../ui/hooks/useSelectedNode.ts'
import { findSameKeyLookupPair } from '../model/lookupComparison.ts'
import type { ChordFrame } from '../typedRun.ts'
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

function findRoutingNode(frame: ChordFrame, config: ChordConfig): DhtId | undefined {
  const { last } = frame
  if (last === undefined || last.node === null) return undefined
  const hasRunLine = (id: string) => last.notes.some(({ line }) => line === id)
  const hasForwarded = last.sent.length > 0 && (hasRunLine('lookup.forward') || hasRunLine('lookup.last'))
  const isFollowed =
    hasRunLine('timeout.retry') || (hasForwarded && (hasRunLine('closest.if') || findSameKeyLookupPair(frame, config)))
  return isFollowed ? (last.node as DhtId) : undefined
}
