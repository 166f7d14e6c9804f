import { useMemo } from 'react'
import type { PropertyVerdict } from '../../engine/checker/property.ts'
import type { Address } from '../../engine/kernel/role.ts'
import type { Frame } from '../../engine/record/frame.ts'
import { propertySuiteOf } from '../../engine/run/protocol.ts'
import { formatViolatedProperty, invariantStatus } from '../../scene/invariantStatus.ts'
import { findPropertyStatusChanges } from '../../scene/timeline/propertyHistory.ts'
import type { PaneId } from '../../store/paneId.ts'
import { useLoadedRun } from '../../store/session/session.ts'
import { type InvariantListProps, useFeatureSlotContents } from '../slots.tsx'
import { InvariantRow, type InvariantRowModel, putFailingInvariantsFirst } from './InvariantRow.tsx'
import { InvariantSummary } from './InvariantSummary.tsx'
import styles from './InvariantsPane.module.css'

interface InvariantsPaneProps {
  hidden?: readonly string[]
  formatViolation?: (property: string, frame: Frame, where: readonly Address[]) => string | undefined
  explainedBy?: Readonly<Record<string, PaneId>>
}

/**
 * Lists the invariants with their status at the cursor. Each row links to the step where its invariant was violated or
 * restored.
 *
 * @param hidden Names of the invariants that do not apply to this run.
 * @param formatViolation Returns a label for a violated invariant that names the nodes involved.
 * @param explainedBy Maps an invariant's name to the pane that explains its violation. A click on the row opens that
 * pane.
 */
export function InvariantsPane({ hidden, formatViolation, explainedBy = {} }: InvariantsPaneProps) {
  const opened = useLoadedRun()
  const recording = opened?.recording
  const length = opened?.length ?? 0
  const suite = opened && propertySuiteOf(opened.protocol, opened.scenario)

  // Search for status changes only when the recording grows, not on every cursor move.
  const turns = useMemo(
    () =>
      recording && length >= 0
        ? suite?.properties.map((property, i) => findPropertyStatusChanges(recording, property, i))
        : [],
    [recording, length, suite],
  )
  const [List = PlainInvariantList] = useFeatureSlotContents('InvariantList')
  if (opened === undefined || suite === undefined) return null
  const rows = suite.properties.map((property, i): InvariantRowModel => {
    const verdict = opened.frame.verdicts[i] as PropertyVerdict
    const status = invariantStatus(property, verdict, opened.scenario.config)
    const label =
      status === 'violated'
        ? (formatViolation?.(property.name, opened.frame, verdict.where ?? []) ?? formatViolatedProperty(property))
        : property.label
    const isRelevant = !hidden?.includes(property.name)
    return { property, verdict, status, label, isRelevant, turns: turns?.[i] ?? [], pane: explainedBy[property.name] }
  })
  return (
    <section className={styles.checks} aria-label="Invariants">
      <List opened={opened} rows={rows} />
    </section>
  )
}

function PlainInvariantList({ opened, rows }: InvariantListProps) {
  const relevant = putFailingInvariantsFirst(rows.filter(({ isRelevant }) => isRelevant))
  return (
    <>
      <InvariantSummary rows={relevant} />
      {relevant.map((row) => (
        <InvariantRow key={row.property.name} {...row} opened={opened} />
      ))}
    </>
  )
}
