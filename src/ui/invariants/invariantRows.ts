import type { PropertyVerdict } from '../../engine/checker/property.ts'
import type { Address } from '../../engine/kernel/role.ts'
import type { Frame } from '../../engine/record/frame.ts'
import { propertySuiteOf } from '../../engine/run/protocol.ts'
import { formatViolatedProperty, invariantStatus } from '../../scene/invariantStatus.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import type { InvariantRowModel } from './InvariantRow.tsx'

/** How a lab lists its invariants. */
export interface InvariantOptions<State = unknown, Config = unknown> {
  /** Returns the names of the invariants that do not apply to a run. */
  hiddenProperties?(config: Config): readonly string[]
  /** Returns a label for a violated invariant that names the nodes involved. */
  formatViolation?(property: string, frame: Frame<State>, where: readonly Address[]): string | undefined
}

export type InvariantAtCursor = Omit<InvariantRowModel, 'turns' | 'pane'>

export function listInvariantsAtCursor(
  { protocol, scenario, frame }: LoadedRun,
  lab: InvariantOptions,
): InvariantAtCursor[] {
  const hidden = lab.hiddenProperties?.(scenario.config) ?? []
  return propertySuiteOf(protocol, scenario).properties.map((property, i) => {
    const verdict = frame.verdicts[i] as PropertyVerdict
    const status = invariantStatus(property, verdict, scenario.config)
    const label =
      status === 'violated'
        ? (lab.formatViolation?.(property.name, frame, verdict.where ?? []) ?? formatViolatedProperty(property))
        : property.label
    return { property, verdict, status, label, isRelevant: !hidden.includes(property.name) }
  })
}

export const isRelevantViolation = ({ status, isRelevant }: InvariantAtCursor): boolean =>
  isRelevant && status === 'violated'
