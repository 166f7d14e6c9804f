import { ArrowRight } from 'lucide-react'
import { useEffect, useMemo, useState } from 'react'
import { createYieldControl } from '../../../../experiments/experiment.ts'
import { Button } from '../../../../ui/controls/Button.tsx'
import { PageNarration } from '../../../../ui/narration/Narration.tsx'
import { usePageState } from '../../../../ui/page/usePageState.ts'
import type { LabPageProps } from '../../../lab.ts'
import { runCancelable } from '../../../runCancelable.ts'
import { DhtColumn } from './DhtColumn.tsx'
import styles from './DhtComparePage.module.css'
import { DhtCompareSettings } from './DhtCompareSettings.tsx'
import { DhtCompareTables } from './DhtCompareTables.tsx'
import { DhtCompareTimeline } from './DhtCompareTimeline.tsx'
import { DHT_DESCRIPTIONS } from './model/dhtDescriptions.ts'
import { buildDhtNetworks, type DhtMeanMetrics, type DhtNetworks, measureDhtMeans } from './model/dhtNetworks.ts'
import { compareDhtLookups } from './model/lookupComparison.ts'
import { narrateDhtComparison } from './model/narration.ts'
import { type DhtCompareState, dhtCompareUrl, withDhtCompareNodeCount } from './urlState.ts'

const MANY_NODES = 1000

/** Appears after the last step, with a suggested experiment and a link to the next lesson. */
function DhtCompareSuggestion({ place, onPlace }: { place: DhtCompareState; onPlace(place: DhtCompareState): void }) {
  return (
    <div className={styles.next} data-aside>
      {place.nodes < MANY_NODES ? (
        <Button onClick={() => onPlace(withDhtCompareNodeCount(place, MANY_NODES))}>Try 1,000 nodes</Button>
      ) : (
        place.fail === 0 && (
          <Button onClick={() => onPlace({ ...place, fail: 50, step: 0 })}>Crash half of the nodes</Button>
        )
      )}
      <a href={`#${DHT_DESCRIPTIONS.can.lessonPath}`}>
        Next: Routing in CAN
        <ArrowRight size={16} aria-hidden="true" />
      </a>
    </div>
  )
}

/** Steps through the same lookup in Chord, CAN, Pastry, Tapestry and Kademlia side by side (CS162 slide 12). */
export function DhtComparePage(props: LabPageProps) {
  const [state, set] = usePageState(props, dhtCompareUrl)
  const { nodes, fail, key, from } = state
  const { field, means, share } = useDhtNetworks(nodes, fail)
  const race = useMemo(() => field && compareDhtLookups(field, { key, from }), [field, key, from])
  const [asTable, setAsTable] = useState(false)
  // Messages are animated only when the user moves one step forward.
  const [hasStepped, setStepped] = useState(false)
  const step = Math.min(state.step, race?.end ?? 0)
  const isBuilt = field?.workload.nodes === nodes && field.fail === fail
  const go = (to: number) => {
    setStepped(to === step + 1)
    set({ step: to })
  }
  return (
    <div
      className={styles.page}
      data-projected
      data-computed={(isBuilt && means !== undefined) || undefined}
      data-stepped={hasStepped || undefined}
    >
      <h1 className={styles.topic}>
        <b>Other DHTs</b> · Comparison with Chord · slide 12
      </h1>
      {!isBuilt && <progress value={share} aria-label="Building the routing tables" />}
      <div className={styles.voice}>
        <PageNarration
          sentence={race ? narrateDhtComparison(race, step) : ['The routing tables are being computed.']}
        />
      </div>
      {asTable && race ? (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reached by the keyboard
        <section className={styles.tables} aria-label="Table view of the lookups" tabIndex={0}>
          <DhtCompareTables race={race} step={step} means={means} />
        </section>
      ) : (
        <div className={styles.columns}>
          {race?.runs.map((trip, i) => (
            <DhtColumn key={trip.name} trip={trip} step={step} fail={race.networks.fail} means={means?.[i]} />
          ))}
        </div>
      )}
      <DhtCompareSettings place={state} race={race} onPlace={set}>
        <label>
          <input type="checkbox" checked={asTable} onChange={() => setAsTable(!asTable)} />
          Table view
        </label>
      </DhtCompareSettings>
      {race && (
        <DhtCompareTimeline race={race} step={step} onGo={go}>
          {step === race.end && <DhtCompareSuggestion place={state} onPlace={set} />}
        </DhtCompareTimeline>
      )}
    </div>
  )
}

/**
 * Builds the five networks and then measures their means, in short time slices. Changing an argument cancels the work.
 * `share` is the progress of the build, from 0 to 1.
 */
function useDhtNetworks(
  nodes: number,
  fail: number,
): { field?: DhtNetworks; means?: readonly DhtMeanMetrics[]; share: number } {
  const [done, setDone] = useState<{ field: DhtNetworks; means?: readonly DhtMeanMetrics[] }>()
  const [share, setShare] = useState(0)
  useEffect(() => {
    return runCancelable(async (cancelled) => {
      const field = await buildDhtNetworks(nodes, fail, createYieldControl({ progress: setShare, cancelled }))
      if (cancelled()) return
      setDone({ field })
      setShare(0)
      const means = await measureDhtMeans(field, createYieldControl({ progress: () => {}, cancelled }))
      if (!cancelled()) setDone({ field, means })
    })
  }, [nodes, fail])
  return { ...done, share }
}
