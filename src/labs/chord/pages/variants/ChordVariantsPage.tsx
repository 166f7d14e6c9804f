import { useEffect, useState } from 'react'
import { thrownErrorMessage } from '../../../../engine/text/errorMessage.ts'
import { formatWithSeparators } from '../../../../engine/text/plural.ts'
import { getLoadedProtocol } from '../../../../narration/registry.ts'
import type { ChordScenario } from '../../../../protocols/chord/config.ts'
import { LabPageFrame } from '../../../../ui/page/LabPageFrame.tsx'
import type { LabPageProps } from '../../../lab.ts'
import { ChordVariantColumn } from './ChordVariantColumn.tsx'
import styles from './ChordVariantsPage.module.css'
import { ChordVariantsScenarioMenu } from './ChordVariantsScenarioMenu.tsx'
import { ChordVariantsTableView } from './ChordVariantsTableView.tsx'
import { ChordVariantsTimeline } from './ChordVariantsTimeline.tsx'
import { recordChordVariantRuns } from './recordVariants.ts'
import { summarizeVariantsAtTimelinePosition } from './summarizeVariants.ts'
import { useVariantsPageState } from './useVariantsPageState.ts'
import { alignChordVariantRuns, type ChordVariantComparison, findTimelinePositionOfEvent } from './variantComparison.ts'
import { CHORD_VARIANTS } from './variants.ts'
import { type ChordVariantStatusSummary, describeChordVariantStatuses } from './variantText.ts'

/** With more nodes than this, three rings side by side are unreadable. */
const MAX_NODES = 512

type VariantRecordingState =
  | { readonly state: 'recording' | 'failed'; readonly message: string }
  | { readonly state: 'ready'; readonly comparison: ChordVariantComparison }

const INITIAL_STATE: VariantRecordingState = { state: 'recording', message: 'Simulating the three versions…' }

/** Records the three runs of a scenario without blocking the page. Leaving the page cancels the recording. */
function useVariantComparison(scenario: ChordScenario | undefined): VariantRecordingState {
  const [recorded, setRecorded] = useState<{ of: ChordScenario; what: VariantRecordingState }>()
  useEffect(() => {
    if (scenario === undefined) return
    const set = (what: VariantRecordingState) => setRecorded({ of: scenario, what })
    const count = countNodes(scenario)
    if (count > MAX_NODES) {
      const message = `This ring has ${formatWithSeparators(count)} nodes, but this page can compare rings of at most ${MAX_NODES} nodes.`
      set({ state: 'failed', message })
      return
    }
    const protocol = getLoadedProtocol(scenario.lab)
    return recordChordVariantRuns(protocol, scenario, {
      progress(variant, steps) {
        set({
          state: 'recording',
          message: `Simulating the ${variant} version: ${formatWithSeparators(steps)} steps so far.`,
        })
      },
      done: (runs) => set({ state: 'ready', comparison: alignChordVariantRuns(protocol, scenario, runs) }),
      failed: (error) => set({ state: 'failed', message: `The simulation failed: ${thrownErrorMessage(error)}` }),
    })
  }, [scenario])
  return recorded && recorded.of === scenario ? recorded.what : INITIAL_STATE
}

const countNodes = ({ config: { nodes, virtualNodes } }: ChordScenario): number =>
  'count' in nodes ? nodes.count * virtualNodes : nodes.length

/** Runs the actions of one scenario under the three versions of Chord and shows them on one timeline. */
export function ChordVariantsPage(props: LabPageProps) {
  const pageState = useVariantsPageState(props)
  const { chosen, go } = pageState
  const recorded = useVariantComparison(chosen?.scenario)
  const comparison = recorded.state === 'ready' ? recorded.comparison : undefined
  const [visibleColumn, setVisibleColumn] = useState(0)
  const [asTable, setAsTable] = useState(false)
  const last = comparison?.alignment.length
  const position = Math.min(pageState.position, last ?? 0)
  // Once the runs are recorded, correct the position from the URL. If the URL names an event, go to that event. If the
  // position is past the end, go to the end.
  useEffect(() => {
    if (comparison === undefined || last === undefined) return
    if (pageState.event !== undefined) go(findTimelinePositionOfEvent(comparison, pageState.event, pageState.position))
    else if (pageState.position > last) go(last)
  }, [comparison, last, pageState.position, pageState.event, go])
  const summaries = comparison ? summarizeVariantsAtTimelinePosition(comparison, position) : []
  return (
    <LabPageFrame
      className={styles.page}
      title="Three versions of Chord compared"
      narration={
        comparison ? (
          <VariantSummaryLine summaries={summaries} />
        ) : (
          <p role="status">{recorded.state !== 'ready' && recorded.message}</p>
        )
      }
      actions={
        <>
          <ChordVariantsScenarioMenu chosen={chosen} onChoose={(loading) => void pageState.choose(loading)} />
          <label className={styles.switch}>
            <input type="checkbox" checked={asTable} onChange={() => setAsTable(!asTable)} />
            Table view
          </label>
        </>
      }
      footer={comparison && <ChordVariantsTimeline comparison={comparison} position={position} onGo={go} />}
      data-recorded={comparison ? 'true' : undefined}
      data-position={position}
      data-positions={last}
    >
      {comparison && (
        <p className="visually-hidden" aria-live="polite" data-testid="summary">
          {describeChordVariantStatuses(summaries)}
        </p>
      )}
      <div className={styles.figure}>
        <div className={styles.tabs} role="group" aria-label="Protocol version" data-aside>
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
        {comparison && asTable && <ChordVariantsTableView comparison={comparison} position={position} />}
        {comparison && chosen && !asTable && (
          <div className={styles.columns}>
            {CHORD_VARIANTS.map(({ id }, index) => (
              <ChordVariantColumn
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
      </div>
    </LabPageFrame>
  )
}

/** Shows the differences between the variants at a position in one line. */
function VariantSummaryLine({ summaries }: { summaries: readonly ChordVariantStatusSummary[] }) {
  return (
    <p className={styles.summary} aria-hidden="true" data-aside>
      {summaries.map(({ variant, rings, ringsBroken, broken }) => (
        <span key={variant}>
          {variant}: <b data-broken={ringsBroken || undefined}>{rings}</b>
          {broken !== undefined && <small data-broken>{broken}</small>}
        </span>
      ))}
    </p>
  )
}
