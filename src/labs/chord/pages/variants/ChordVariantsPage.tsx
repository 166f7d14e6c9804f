import { useEffect, useState } from 'react'
import type { LabPageProps } from '../../../lab.ts'
import styles from './ChordVariantsPage.module.css'
import { summarizeVariantsAt } from './summarizeVariants.ts'
import { useVariantComparison } from './useVariantComparison.ts'
import { useVariantsPageState } from './useVariantsPageState.ts'
import { VariantColumn } from './VariantColumn.tsx'
import { VariantsScenarioMenu } from './VariantsScenarioMenu.tsx'
import { VariantsTableView } from './VariantsTableView.tsx'
import { VariantsTimeline } from './VariantsTimeline.tsx'
import { findEventTimelinePosition } from './variantComparison.ts'
import { CHORD_VARIANTS } from './variants.ts'
import type { VariantSummary } from './variantText.ts'
import { describeVariantSummaries } from './variantText.ts'

/** Runs one script under the three versions of Chord and shows them on one timeline. */
export function ChordVariantsPage({ urlState, saveUrlState }: LabPageProps) {
  const pageState = useVariantsPageState({ urlState, saveUrlState })
  const { chosen, go } = pageState
  const recorded = useVariantComparison(chosen?.scenario)
  const comparison = recorded.state === 'ready' ? recorded.comparison : undefined
  const [visibleColumn, setVisibleColumn] = useState(0)
  const [asTable, setAsTable] = useState(false)
  const last = comparison?.alignment.length
  const position = Math.min(pageState.position, last ?? 0)
  // The URL may contain an event to find, or a position beyond the end of the runs.
  useEffect(() => {
    if (comparison === undefined || last === undefined) return
    if (pageState.event !== undefined) go(findEventTimelinePosition(comparison, pageState.event, pageState.position))
    else if (pageState.position > last) go(last)
  }, [comparison, last, pageState.position, pageState.event, go])
  const summaries = comparison ? summarizeVariantsAt(comparison, position) : []
  return (
    <div
      className={styles.page}
      data-projected
      data-recorded={comparison ? 'true' : undefined}
      data-position={position}
      data-positions={last}
    >
      <h1 className="visually-hidden">Three versions of Chord compared</h1>
      {comparison && (
        <p className="visually-hidden" aria-live="polite" data-testid="summary">
          {describeVariantSummaries(summaries)}
        </p>
      )}
      <div className={styles.top} data-aside={comparison && true}>
        <VariantsScenarioMenu chosen={chosen} onChoose={pageState.choose} />
        {comparison ? (
          <VariantSummaryLine summaries={summaries} />
        ) : (
          <p className={styles.progress} role="status">
            {recorded.state !== 'ready' && recorded.message}
          </p>
        )}
        <label className={styles.switch}>
          <input type="checkbox" checked={asTable} onChange={() => setAsTable(!asTable)} />
          Table view
        </label>
        <div className={styles.tabs} role="group" aria-label="Protocol version">
          {CHORD_VARIANTS.map(({ id }, index) => (
            <button
              key={id}
              type="button"
              aria-pressed={visibleColumn === index}
              data-variant-tab={id}
              data-broken={summaries[index]?.broken !== undefined || undefined}
              onClick={() => setVisibleColumn(index)}
            >
              {id}
              {summaries[index]?.broken !== undefined && <span aria-hidden="true"> ✕</span>}
            </button>
          ))}
        </div>
      </div>
      {comparison && asTable && <VariantsTableView comparison={comparison} position={position} />}
      {comparison && chosen && !asTable && (
        <div className={styles.columns}>
          {CHORD_VARIANTS.map(({ id }, index) => (
            <VariantColumn
              key={id}
              comparison={comparison}
              index={index}
              position={position}
              source={chosen.source}
              chosen={visibleColumn === index}
              onGo={go}
            />
          ))}
        </div>
      )}
      {comparison && <VariantsTimeline comparison={comparison} position={position} onGo={go} />}
    </div>
  )
}

/** Shows the differences between the variants at a position in one line. */
function VariantSummaryLine({ summaries }: { summaries: readonly VariantSummary[] }) {
  return (
    <p className={styles.summary} aria-hidden="true">
      {summaries.map(({ variant, rings, ringsBroken, broken }) => (
        <span key={variant}>
          {variant}: <b data-broken={ringsBroken || undefined}>{rings}</b>
          {broken !== undefined && <small data-broken>{broken}</small>}
        </span>
      ))}
    </p>
  )
}
