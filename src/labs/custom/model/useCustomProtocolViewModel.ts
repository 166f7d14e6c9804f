import { useMemo } from 'react'
import { outcomeOfVerdict } from '../../../engine/checker/property.ts'
import { propertySuiteOf } from '../../../engine/run/protocol.ts'
import { loadProtocolModule } from '../../../protocols/custom/runtime/protocolSandbox.ts'
import type { ProtocolModule } from '../../../protocols/custom/runtime/types.ts'
import type { CustomNodeState } from '../../../protocols/custom/state.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { useEditorShowsCodeNotYetRun } from '../editor/editorVisibility.ts'
import { useCustomProtocolRun } from '../typedRun.ts'
import { buildNodeCards, type NodeCard } from './nodeCards.ts'

export interface CustomProtocolViewModel extends LoadedRun<CustomNodeState> {
  readonly module: ProtocolModule
  /** In the order of `module.nodes`. */
  readonly cards: readonly NodeCard[]
  /** The labels of the invariants that are false in this frame. */
  readonly violatedInvariants: readonly string[]
  formatLabel(message: unknown): string
}

/** Returns the view model of the open run, or undefined if the run belongs to another lab. */
export function useCustomProtocolViewModel(): CustomProtocolViewModel | undefined {
  const run = useCustomProtocolRun()
  const hidesVerdicts = useEditorShowsCodeNotYetRun()
  const source = run?.scenario.config.source
  const module = useMemo(() => (source === undefined ? undefined : loadProtocolModule(source)), [source])
  return useMemo(() => {
    if (run === undefined || module === undefined) return undefined
    const { frame, protocol } = run
    return {
      ...run,
      module,
      cards: buildNodeCards(frame, module),
      violatedInvariants: frame.verdicts.flatMap((verdict, index) =>
        !hidesVerdicts && outcomeOfVerdict(verdict) === 'violated'
          ? (propertySuiteOf(protocol, run.scenario).properties[index]?.label ?? [])
          : [],
      ),
      formatLabel: (message) => protocol.label(message),
    }
  }, [run, module, hidesVerdicts])
}
