import { range } from 'd3-array'
import { ArrowRight } from 'lucide-react'
import { useEffect, useMemo, useState } from 'react'
import { createYieldToEventLoop } from '../../../../experiments/experiment.ts'
import { getDhtDisplayName } from '../../../../experiments/overlays/dhtAdapters.ts'
import { DHT_DESCRIPTIONS } from '../../../../page-models/overlays/compare/dhtDescriptions.ts'
import {
  buildDhtNetworks,
  type DhtNetworks,
  type MeanDhtLookupCosts,
  measureMeanDhtLookupCosts,
  SAMPLE_LOOKUP_COUNT,
} from '../../../../page-models/overlays/compare/dhtNetworks.ts'
import type { LookupComparedAcrossDhts } from '../../../../page-models/overlays/compare/lookupComparison.ts'
import { runSameLookupInAllDhts } from '../../../../page-models/overlays/compare/lookupComparison.ts'
import { getDhtLookupMetrics } from '../../../../page-models/overlays/compare/lookupMetrics.ts'
import {
  type DhtComparisonUrlState,
  dhtComparisonUrlCodec,
  withDhtComparisonNodeCount,
} from '../../../../page-models/overlays/compare/urlState.ts'
import { Button } from '../../../../ui/controls/Button.tsx'
import { LabeledCheckbox } from '../../../../ui/controls/LabeledCheckbox.tsx'
import { NarrationOrLectureHeadline } from '../../../../ui/narration/Narration.tsx'
import { LabPageFrame } from '../../../../ui/page/LabPageFrame.tsx'
import { usePageState } from '../../../../ui/page/usePageState.ts'
import { useScreenToggles } from '../../../../ui/page/useScreenToggles.ts'
import { DataTable } from '../../../../ui/stage/TableView.tsx'
import type { LabPageProps } from '../../../lab.ts'
import { runCancelable } from '../../../runCancelable.ts'
import { DhtComparisonColumn } from './DhtComparisonColumn.tsx'
import { DhtComparisonControls } from './DhtComparisonControls.tsx'
import styles from './DhtComparisonPage.module.css'
import { DhtComparisonTimeline } from './DhtComparisonTimeline.tsx'
import { MeanCostTable } from './MeanCostTable.tsx'
import { describeDhtLookupStep, formatDhtStepLabel, narrateDhtComparison } from './model/narration.ts'

const MANY_NODES = 1000

interface DhtCompareSuggestionProps {
  state: DhtComparisonUrlState
  onChange(state: DhtComparisonUrlState): void
}

/** Appears after the last step, with a suggested experiment and a link to the next lesson. */
function DhtCompareSuggestion({ state, onChange }: DhtCompareSuggestionProps) {
  return (
    <div className={styles.next} data-aside>
      {state.nodes < MANY_NODES ? (
        <Button onClick={() => onChange(withDhtComparisonNodeCount(state, MANY_NODES))}>Try 1,000 nodes</Button>
      ) : (
        state.fail === 0 && (
          <Button onClick={() => onChange({ ...state, fail: 50, step: 0 })}>Crash half of the nodes</Button>
        )
      )}
      <a href={`#${DHT_DESCRIPTIONS.can.lessonPath}`}>
        Next: Routing in CAN
        <ArrowRight size={16} />
      </a>
    </div>
  )
}

/** Steps through the same lookup in Chord, CAN, Pastry, Tapestry and Kademlia side by side (CS162 slide 12). */
export function DhtComparisonPage(props: LabPageProps) {
  const [state, set] = usePageState(props, dhtComparisonUrlCodec)
  const { nodes, fail, key, from } = state
  const { networks, means, share } = useDhtNetworks(nodes, fail)
  const comparison = useMemo(() => networks && runSameLookupInAllDhts(networks, { key, from }), [networks, key, from])
  const [asTable, setAsTable] = useState(false)
  const showsMeans = useScreenToggles().means
  // Messages are animated only when the user moves one step forward.
  const [hasStepped, setStepped] = useState(false)
  const step = Math.min(state.step, comparison?.end ?? 0)
  const isBuilt = networks?.workload.nodes === nodes && networks.fail === fail
  const go = (to: number) => {
    setStepped(to === step + 1)
    set({ step: to })
  }
  return (
    <LabPageFrame
      className={styles.page}
      title="Comparison with Chord"
      narration={
        <NarrationOrLectureHeadline
          sentence={comparison ? narrateDhtComparison(comparison, step) : ['The routing tables are being computed.']}
        />
      }
      actions={<DhtComparisonControls state={state} comparison={comparison} onChange={set} />}
      areActionsSettings
      footer={
        comparison && (
          <DhtComparisonTimeline comparison={comparison} step={step} onGo={go}>
            {step === comparison.end && <DhtCompareSuggestion state={state} onChange={set} />}
            <LabeledCheckbox className={styles.asTable} label="Table view" checked={asTable} onChange={setAsTable} />
          </DhtComparisonTimeline>
        )
      }
      data-computed={(isBuilt && means !== undefined) || undefined}
      aria-busy={!isBuilt || means === undefined}
      data-stepped={hasStepped || undefined}
    >
      {!isBuilt && <progress className={styles.progress} value={share} aria-label="Building the routing tables" />}
      {asTable && comparison ? (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll this region
        <section className={styles.tables} aria-label="Table view of the lookups" tabIndex={0}>
          <DhtComparisonTables comparison={comparison} step={step} means={means} />
        </section>
      ) : showsMeans ? (
        comparison && means && <MeanCostTable runs={comparison.runs} means={means} />
      ) : (
        <div className={styles.columns}>
          {comparison?.runs.map((lookup, i) => (
            <DhtComparisonColumn
              key={lookup.name}
              lookup={lookup}
              step={step}
              fail={comparison.networks.fail}
              means={means?.[i]}
            />
          ))}
        </div>
      )}
    </LabPageFrame>
  )
}

interface MeasuredNetworks {
  networks?: DhtNetworks
  means?: readonly MeanDhtLookupCosts[]
}

/**
 * Builds the five networks and then measures their mean lookup costs, in short time slices. Changing an argument
 * cancels the work.
 * `share` is the progress of the build, from 0 to 1.
 */
function useDhtNetworks(nodes: number, fail: number): MeasuredNetworks & { share: number } {
  const [done, setDone] = useState<MeasuredNetworks>()
  const [share, setShare] = useState(0)
  useEffect(() => {
    return runCancelable(async (cancelled) => {
      const networks = await buildDhtNetworks(nodes, fail, createYieldToEventLoop({ progress: setShare, cancelled }))
      if (cancelled()) return
      setDone({ networks })
      setShare(0)
      const means = await measureMeanDhtLookupCosts(networks, createYieldToEventLoop({ progress: () => {}, cancelled }))
      if (!cancelled()) setDone({ networks, means })
    })
  }, [nodes, fail])
  return { ...done, share }
}

interface DhtComparisonTablesProps {
  comparison: LookupComparedAcrossDhts
  step: number
  means: readonly MeanDhtLookupCosts[] | undefined
}

/** The table view of the five diagrams, up to the given step. */
function DhtComparisonTables({ comparison: { runs }, step, means }: DhtComparisonTablesProps) {
  const titles = runs.map(({ name }) => getDhtDisplayName(name))
  const counts = runs.map((lookup, i) => getDhtLookupMetrics(lookup, means?.[i]))
  return (
    <>
      <DataTable
        caption={`This lookup and the mean of ${SAMPLE_LOOKUP_COUNT} lookups`}
        titles={['Metric', ...titles]}
        rows={(counts[0] ?? []).map(({ id, label }, row) => ({
          'data-count': id,
          cells: [label, ...counts.map((column) => `${column[row]?.own} (mean ${column[row]?.mean})`)],
        }))}
      />
      <DataTable
        caption="Nodes contacted at each step so far (× marks a crashed node)"
        titles={['Step', ...titles]}
        rows={range(step + 1).map((at) => [
          at,
          ...runs.map((lookup) => {
            const { measure, distance } = DHT_DESCRIPTIONS[lookup.name]
            if (at === lookup.end) return describeDhtLookupStep(lookup, at)
            return at < lookup.end && `${formatDhtStepLabel(lookup, at)} (${measure} ${distance(lookup, at)})`
          }),
        ])}
      />
    </>
  )
}
