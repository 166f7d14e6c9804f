import { useMemo } from 'react'
import type { PropertyVerdict } from '../../engine/checker/property.ts'
import type { Address } from '../../engine/kernel/role.ts'
import type { Frame } from '../../engine/record/frame.ts'
import { FinalVerdictHeader } from '../../features/model-check/FinalVerdictIcons.tsx'
import { ModelCheckPanel } from '../../features/model-check/ModelCheckPanel.tsx'
import { useModelCheckStore } from '../../features/model-check/modelCheckStore.ts'
import { useFinalVerdictChanges } from '../../features/model-check/useFinalVerdictChanges.ts'
import { invariantStatus } from '../../scene/invariantStatus.ts'
import { findPropertyChanges } from '../../scene/timeline/propertyHistory.ts'
import type { PaneId } from '../../store/paneId.ts'
import { useSession } from '../../store/session/session.ts'
import { InvariantRow } from './InvariantRow.tsx'
import { InvariantSummary } from './InvariantSummary.tsx'
import styles from './InvariantsPane.module.css'

/**
 * Lists the invariants with their status at the cursor. Each row links to the step where its invariant was violated or
 * restored.
 *
 * @param hidden Names of the invariants that do not apply to this run.
 * @param formatViolation Returns a label for a violated invariant that names the nodes involved.
 * @param explainedBy Maps an invariant's name to the pane that explains its violation. A click on the row opens that
 * pane.
 */
export function InvariantsPane({
  hidden,
  formatViolation,
  explainedBy = {},
}: {
  hidden?: readonly string[] | undefined
  formatViolation?: (property: string, frame: Frame<unknown>, where: readonly Address[]) => string | undefined
  explainedBy?: Readonly<Record<string, PaneId>>
}) {
  const opened = useSession((session) => session.opened)
  const recording = opened?.recording
  const length = opened?.length ?? 0
  const suite = opened?.protocol.suite
  const properties = suite?.properties ?? []
  // Search for status changes only when the recording grows, not on every cursor move.
  const turns = useMemo(
    () =>
      recording === undefined || suite === undefined || length < 0
        ? []
        : suite.properties.map((property, i) => findPropertyChanges(recording, property, i)),
    [recording, length, suite],
  )
  // While the user model-checks an invariant, the pane shows only that invariant and the result of the check.
  const checkedProperty = useModelCheckStore((question) => question.target?.property)
  const ends = useFinalVerdictChanges(opened)
  if (opened === undefined) return null
  // Invariants that the user's changes to the code affect come first.
  const rows = properties
    .map((property, i) => {
      const verdict = opened.frame.verdicts[i] as PropertyVerdict
      const status = invariantStatus(property, verdict, opened.scenario.config)
      const violation =
        status === 'violated' ? formatViolation?.(property.name, opened.frame, verdict.where ?? []) : undefined
      const end = checkedProperty === undefined ? ends?.[i] : undefined
      return { property, verdict, status, end, label: violation ?? property.label, turns: turns[i] ?? [] }
    })
    .sort((a, b) => Number(b.end !== undefined) - Number(a.end !== undefined))
  const relevant = rows.filter(({ property }) => !hidden?.includes(property.name))
  const shown =
    checkedProperty === undefined ? relevant : rows.filter(({ property }) => property.name === checkedProperty)
  return (
    <section className={styles.checks} aria-label="Invariants">
      <InvariantSummary
        rows={relevant.map((row) => ({ ...row, failsWithChangedCode: row.end?.changed.holds === false }))}
      />
      {checkedProperty === undefined && ends && (
        <FinalVerdictHeader isSame={shown.every(({ end }) => end === undefined)} />
      )}
      {shown.map((row) => (
        <InvariantRow
          key={row.property.name}
          {...row}
          cursor={opened.cursor}
          revealsFuture={opened.frame.revealsFuture}
          pane={explainedBy[row.property.name]}
        />
      ))}
      {checkedProperty !== undefined && <ModelCheckPanel />}
    </section>
  )
}
