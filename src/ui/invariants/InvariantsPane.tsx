import { use, useMemo } from 'react'
import { propertySuiteOf } from '../../engine/run/protocol.ts'
import { findPropertyStatusChanges } from '../../scene/timeline/propertyHistory.ts'
import type { PaneId } from '../../store/paneId.ts'
import { useLoadedRun } from '../../store/session/session.ts'
import { SharedLabViewsContext } from '../narration/useNodeChipStyle.ts'
import { type InvariantListProps, useFeatureSlotContents } from '../slots.tsx'
import { InvariantRow, type InvariantRowModel, putFailingInvariantsFirst } from './InvariantRow.tsx'
import styles from './InvariantsPane.module.css'
import { listInvariantsAtCursor } from './invariantRows.ts'

interface InvariantsPaneProps {
  /** The invariants to omit while they are not violated. */
  hidden?: readonly string[] | undefined
  /** Maps an invariant's name to the pane that explains its violation. A click on the row opens that pane. */
  explainedBy?: Readonly<Record<string, PaneId>>
}

/**
 * Lists the invariants with their status at the cursor. Each row links to the step where its invariant was violated or
 * restored.
 */
export function InvariantsPane({ hidden = [], explainedBy = {} }: InvariantsPaneProps) {
  const lab = use(SharedLabViewsContext) ?? {}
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
  const rows = listInvariantsAtCursor(opened, lab).map(
    (row, i): InvariantRowModel => ({
      ...row,
      isRelevant: row.isRelevant && (row.status === 'violated' || !hidden.includes(row.property.name)),
      turns: turns?.[i] ?? [],
      pane: explainedBy[row.property.name],
    }),
  )
  return (
    <section className={styles.checks} aria-label="Invariants">
      <List opened={opened} rows={rows} />
    </section>
  )
}

function PlainInvariantList({ opened, rows }: InvariantListProps) {
  const relevant = putFailingInvariantsFirst(rows.filter(({ isRelevant }) => isRelevant))
  return relevant.map((row) => <InvariantRow key={row.property.name} {...row} opened={opened} />)
}
