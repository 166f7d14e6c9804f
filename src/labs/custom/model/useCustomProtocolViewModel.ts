import { useMemo } from 'react'
import { propertySuiteOf } from '../../../engine/run/protocol.ts'
import { findUnmetEndCondition } from '../../../narration/custom/story/runHistory.ts'
import { loadProtocolModule } from '../../../protocols/custom/runtime/protocolSandbox.ts'
import type { ProtocolModule } from '../../../protocols/custom/runtime/types.ts'
import type { CustomConfig, CustomNodeState } from '../../../protocols/custom/state.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { useEditorShowsCodeNotYetRun } from '../editor/editorVisibility.ts'
import { useCustomProtocolRun } from '../typedRun.ts'
import { buildNodeCards, type NodeCard } from './nodeCards.ts'

export interface CustomProtocolViewModel extends LoadedRun<CustomNodeState, CustomConfig> {
  readonly module: ProtocolModule
  /** In the order of `module.nodes`. */
  readonly cards: readonly NodeCard[]
  /** The labels of the invariants that are false in this frame. */
  readonly violatedInvariants: readonly string[]
  formatLabel(message: unknown): string
}

export function useProtocolModule(): ProtocolModule | undefined {
  const source = useCustomProtocolRun()?.scenario.config.source
  return useMemo(() => (source === undefined ? undefined : loadProtocolModule(source)), [source])
}

/** Returns the view model of the open run, or undefined if the run belongs to another lab. */
export function useCustomProtocolViewModel(): CustomProtocolViewModel | undefined {
  const run = useCustomProtocolRun()
  const hidesVerdicts = useEditorShowsCodeNotYetRun()
  const module = useProtocolModule()
  return useMemo(() => {
    if (run === undefined || module === undefined) return undefined
    const { frame, protocol, recording } = run
    const { properties } = propertySuiteOf(protocol, run.scenario)
    const unmet = frame.cursor === recording.length ? findUnmetEndCondition(recording, properties) : undefined
    return {
      ...run,
      module,
      cards: buildNodeCards(frame, module),
      violatedInvariants: properties
        .filter(
          (property, i) =>
            !hidesVerdicts && !frame.verdicts[i]?.holds && (!property.isEndCondition || property === unmet?.property),
        )
        .map(({ label }) => label),
      formatLabel: (message) => protocol.label(message),
    }
  }, [run, module, hidesVerdicts])
}
