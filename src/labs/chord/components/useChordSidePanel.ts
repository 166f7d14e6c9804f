import { useMemo } from 'react'
import { mapVirtualNodesToMachines } from '../../../protocols/chord/virtualNodes.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { useSidebar } from '../../../store/sidebar.ts'
import { findVisibleSameKeyLookupPair } from '../model/lookupComparison.ts'
import type { ChordStageState } from '../model/ringToggles.ts'
import type { ChordFrame, ChordRun } from '../typedRun.ts'
import { useFingerTable } from './finger-table/useFingerTable.ts'

export type ChordSidePanel = ReturnType<typeof useChordSidePanel>

/** Chooses the panel beside the ring. If `kind` is undefined, the node cards take its place. */
export function useChordSidePanel(
  { scenario }: ChordRun,
  frame: ChordFrame,
  { toggles, chosen }: ChordStageState,
  isAtEnd: boolean,
) {
  const { config } = scenario
  const comparison = useMemo(
    () => (toggles.comparison ? findVisibleSameKeyLookupPair(frame, config) : undefined),
    [frame, config, toggles.comparison],
  )
  // The table of the node that a lookup is about to reach lets a student choose the next hop before the node does.
  const receiver = toggles.receiver ? frame.inFlight[0]?.to : undefined
  const fingers = useFingerTable(frame, (chosen ?? receiver) as DhtId | undefined, config.bits)
  const hasMachines = useMemo(() => mapVirtualNodesToMachines(scenario).size > 0, [scenario])
  const isStateOpen = useSidebar(({ pane }) => pane === 'State')
  const isClicked = chosen !== undefined

  function chooseKind() {
    if (toggles.table) return undefined
    if (toggles.lists) return 'lists'
    if (toggles.hopCounts) return 'hopCounts'
    // The State panel has the same chart.
    if (hasMachines && !isStateOpen && !(frame.last && frame.next) && !isClicked) return 'load'
    const isSearching = fingers?.table.search !== undefined
    // At the end, the cards explain an unfinished join better than the new node's empty table.
    const isEmptyAtEnd = isAtEnd && !isClicked && fingers?.table.rows.every(({ after }) => after === undefined)
    const showsFingers = config.routing === 'finger' ? toggles.fingers && !isEmptyAtEnd : isSearching
    if (fingers && showsFingers && (!comparison || isSearching || isClicked)) return 'fingers'
    return comparison && 'comparison'
  }
  const kind = chooseKind()
  return { kind, comparison, fingers: kind === 'fingers' ? fingers : undefined } as const
}
