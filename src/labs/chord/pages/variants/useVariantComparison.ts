import { useEffect, useState } from 'react'
import type { Scenario } from '../../../../engine/scenario/scenario.ts'
import type { ChordConfig } from '../../../../protocols/chord/config.ts'
import { getLoadedProtocol } from '../../../../protocols/registry.ts'
import { formatNumberWithSeparators } from '../../../../ui/timeline/timelineText.ts'
import { recordChordVariantRuns } from './recordVariants.ts'
import { compareVariants, type VariantComparison } from './variantComparison.ts'

/** With more nodes, three rings side by side are unreadable. */
const MAX_NODES = 512

export type VariantRecordingState =
  | { readonly state: 'recording'; readonly message: string }
  | { readonly state: 'failed'; readonly message: string }
  | { readonly state: 'ready'; readonly comparison: VariantComparison }

const INITIAL_STATE: VariantRecordingState = { state: 'recording', message: 'Simulating the three versions…' }

/** Records the three runs of a scenario without blocking the page. Leaving the page cancels the recording. */
export function useVariantComparison(scenario: Scenario | undefined): VariantRecordingState {
  const [recorded, setRecorded] = useState<{ of: Scenario; what: VariantRecordingState }>()
  useEffect(() => {
    if (scenario === undefined) return
    const set = (what: VariantRecordingState) => setRecorded({ of: scenario, what })
    const count = countNodes(scenario)
    if (count > MAX_NODES) {
      const message = `This ring has ${formatNumberWithSeparators(count)} nodes, but this page can compare rings of at most ${MAX_NODES} nodes.`
      set({ state: 'failed', message })
      return
    }
    const protocol = getLoadedProtocol(scenario.lab)
    return recordChordVariantRuns(protocol, scenario, {
      progress(variant, steps) {
        set({
          state: 'recording',
          message: `Simulating the ${variant} version: ${formatNumberWithSeparators(steps)} steps so far.`,
        })
      },
      done: (runs) => set({ state: 'ready', comparison: compareVariants(protocol, scenario, runs) }),
      failed(error) {
        const reason = error instanceof Error ? error.message : String(error)
        set({ state: 'failed', message: `The simulation failed: ${reason}` })
      },
    })
  }, [scenario])
  return recorded === undefined || recorded.of !== scenario ? INITIAL_STATE : recorded.what
}

function countNodes({ config }: Scenario): number {
  const { nodes, virtualNodes } = config as ChordConfig
  return Array.isArray(nodes) ? nodes.length : (nodes as { count: number }).count * virtualNodes
}
