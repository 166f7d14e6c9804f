import { useEffect, useState } from 'react'
import type { PageProps } from '../../lab.ts'
import { CompareTimeline } from './CompareTimeline.tsx'
import { positionOfEvent } from './comparison.ts'
import { ScenarioChoice } from './ScenarioChoice.tsx'
import { Summary } from './Summary.tsx'
import { saidAt } from './saidAt.ts'
import { summaryWords } from './sentences.ts'
import { useComparison } from './useComparison.ts'
import { usePlace } from './usePlace.ts'
import { VariantColumn } from './VariantColumn.tsx'
import styles from './VariantsPage.module.css'
import { VerdictTable } from './VerdictTable.tsx'
import { VARIANTS } from './variants.ts'

/** Runs one script under the three versions of Chord and shows them on one timeline. */
export function VariantsPage({ urlState, saveUrlState }: PageProps) {
  const place = usePlace({ urlState, saveUrlState })
  const { chosen, go } = place
  const recorded = useComparison(chosen?.scenario)
  const comparison = recorded.state === 'ready' ? recorded.comparison : undefined
  const [onNarrow, setOnNarrow] = useState(0)
  const [asTable, setAsTable] = useState(false)
  const last = comparison?.alignment.length
  const position = Math.min(place.position, last ?? 0)
  // The URL may contain an event to find, or a position beyond the end of the runs.
  useEffect(() => {
    if (comparison === undefined || last === undefined) return
    if (place.event !== undefined) go(positionOfEvent(comparison, place.event, place.position))
    else if (place.position > last) go(last)
  }, [comparison, last, place.position, place.event, go])
  const said = comparison ? saidAt(comparison, position) : []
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
          {summaryWords(said)}
        </p>
      )}
      <div className={styles.top} data-aside={comparison && true}>
        <ScenarioChoice chosen={chosen} onChoose={place.choose} />
        {comparison ? (
          <Summary said={said} />
        ) : (
          <p className={styles.progress} role="status">
            {recorded.state !== 'ready' && recorded.words}
          </p>
        )}
        <label className={styles.switch}>
          <input type="checkbox" checked={asTable} onChange={() => setAsTable(!asTable)} />
          Table view
        </label>
        <div className={styles.tabs} role="group" aria-label="Protocol version">
          {VARIANTS.map(({ id }, index) => (
            <button
              key={id}
              type="button"
              aria-pressed={onNarrow === index}
              data-variant-tab={id}
              data-broken={said[index]?.broken !== undefined || undefined}
              onClick={() => setOnNarrow(index)}
            >
              {id}
              {said[index]?.broken !== undefined && <span aria-hidden="true"> ✕</span>}
            </button>
          ))}
        </div>
      </div>
      {comparison && asTable && <VerdictTable comparison={comparison} position={position} />}
      {comparison && chosen && !asTable && (
        <div className={styles.columns}>
          {VARIANTS.map(({ id }, index) => (
            <VariantColumn
              key={id}
              comparison={comparison}
              index={index}
              position={position}
              source={chosen.source}
              chosen={onNarrow === index}
              onGo={go}
            />
          ))}
        </div>
      )}
      {comparison && <CompareTimeline comparison={comparison} position={position} onGo={go} />}
    </div>
  )
}
