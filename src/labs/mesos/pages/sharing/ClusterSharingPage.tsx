import { useMemo, useState } from 'react'
import { findByName } from '../../../../engine/text/collections.ts'
import type { AgentUsageInOneSecond, ClusterSharingSnapshot } from '../../../../page-models/mesos/sharing/history.ts'
import { AGENT_USAGE_CATEGORIES } from '../../../../page-models/mesos/sharing/history.ts'
import {
  clusterSharingUrlCodec,
  EARLIEST_STARVATION_REMEDY_TIME_s,
} from '../../../../page-models/mesos/sharing/urlState.ts'
import {
  CLUSTER_SHARING_DURATION_s,
  SHARED_CLUSTER_AGENT_COUNT,
  SHARED_CLUSTER_FRAMEWORK_ARRIVALS,
} from '../../../../page-models/mesos/sharing/workload.ts'
import { useMeasuredSize } from '../../../../ui/hooks/useElementSize.ts'
import { NarrationOrLectureHeadline } from '../../../../ui/narration/Narration.tsx'
import { LabPageFrame } from '../../../../ui/page/LabPageFrame.tsx'
import { PageTimeline } from '../../../../ui/page/PageTimeline.tsx'
import { usePagePlayback } from '../../../../ui/page/usePagePlayback.ts'
import { usePageState } from '../../../../ui/page/usePageState.ts'
import { useIsChangingSettings } from '../../../../ui/page/useScreenToggles.ts'
import type { LabPageProps } from '../../../lab.ts'
import { AgentUsageGrid } from '../../components/agent-map/AgentUsageGrid.tsx'
import { type AgentCellViewModel, describeAgentCell } from '../../model/agentUsage.ts'
import playbackStyles from '../playback.module.css'
import { ClusterSharingChart, FORECAST_LINE } from './ClusterSharingChart.tsx'
import styles from './ClusterSharingPage.module.css'
import { StarvationRemedyPicker } from './StarvationRemedyPicker.tsx'
import { getAgentUsageFill, SHARED_CLUSTER_FRAMEWORK_STYLES } from './styles.ts'
import { AGENT_USAGE_LABELS, narrateClusterSharing } from './text.ts'
import { useClusterSharingHistory, useStarvationRemedyForecasts } from './useHistories.ts'

/** The real time for which playback shows each simulated second. */
const SECOND_ms = 120
/** The simulated time by which a step moves the playhead. */
const STEP_s = 5
const ARRIVAL_MARKS = SHARED_CLUSTER_FRAMEWORK_ARRIVALS.map(({ at_s, words }) => ({ step: at_s, label: words }))

/**
 * Shows how Hadoop, MPI and Spark share 100 agents over time (CS162 slide 62). Hadoop gets too few agents. The user can
 * apply a remedy, such as a quota, and the rest of the run is then simulated again.
 */
export function ClusterSharingPage(props: LabPageProps) {
  const [state, set] = usePageState(props, clusterSharingUrlCodec)
  const { now_s, tried, applied } = state
  const history = useClusterSharingHistory(applied)
  const playback = usePagePlayback({
    now: now_s,
    last: CLUSTER_SHARING_DURATION_s,
    milestones: [...SHARED_CLUSTER_FRAMEWORK_ARRIVALS, ...applied].map(({ at_s }) => at_s),
    stride: STEP_s,
    interval_ms: SECOND_ms,
    onGo: (to_s) => set({ now_s: to_s }),
  })
  const { playing, goTo } = playback
  // The user cannot apply a new remedy at a time before the last remedy that was applied.
  const earliest_s = Math.max(EARLIEST_STARVATION_REMEDY_TIME_s, applied.at(-1)?.at_s ?? 0)
  const canTry = !playing && now_s >= earliest_s && now_s < CLUSTER_SHARING_DURATION_s
  const forecasts = useStarvationRemedyForecasts(applied, now_s, tried, canTry && history !== undefined)

  const isChangingSettings = useIsChangingSettings()
  const snapshot = history?.[now_s]

  const done = tried === undefined || forecasts[tried] !== undefined || !canTry
  return (
    <LabPageFrame
      className={`${playbackStyles.page} ${styles.page}`}
      title="Sharing 100 nodes"
      narration={
        <NarrationOrLectureHeadline
          sentence={[snapshot ? narrateClusterSharing(snapshot, applied, now_s) : 'Computing the run…']}
          isLive={!playing}
        />
      }
      footer={
        // The timeline is the chart's axis, so it does not fit a chart that has the remedies beside it.
        snapshot &&
        !isChangingSettings && (
          <PageTimeline playback={playback} quantity="Time" milestone="event" marks={ARRIVAL_MARKS} isChartAxis />
        )
      }
      data-computed={(history && done) || undefined}
      aria-busy={!(history && done)}
      data-seconds={now_s}
    >
      {history && snapshot && (
        <div className={styles.figure} data-side-by-side={isChangingSettings || undefined}>
          <div className={styles.upper} data-aside={!isChangingSettings || undefined}>
            <StarvationRemedyPicker
              {...state}
              history={history}
              forecasts={forecasts}
              earliest_s={earliest_s}
              onChange={set}
            />
            {!isChangingSettings && <SharingAgentMap snapshot={snapshot} now_s={now_s} />}
          </div>
          <div className={styles.lower}>
            <ul className={`${playbackStyles.legend} ${styles.legend}`}>
              <li>Nodes at {now_s} s:</li>
              {AGENT_USAGE_CATEGORIES.map((use) => (
                <li key={use} data-count={use}>
                  <svg width="20" height="14" aria-hidden="true">
                    <rect width="20" height="14" rx="2" fill={getAgentUsageFill(use)} />
                  </svg>
                  {AGENT_USAGE_LABELS[use]} <b>{snapshot.counts[use]}</b>
                </li>
              ))}
              {tried && forecasts[tried] && (
                <li>
                  <svg width="26" height="14" aria-hidden="true">
                    <path {...FORECAST_LINE} d="M0 7H26" />
                  </svg>
                  Hadoop with the selected change
                </li>
              )}
            </ul>
            <ClusterSharingChart history={history} forecast={tried && forecasts[tried]} now_s={now_s} onGo={goTo} />
          </div>
        </div>
      )}
    </LabPageFrame>
  )
}

/** Shows every agent at the playhead's time. */
function SharingAgentMap({ snapshot, now_s }: { snapshot: ClusterSharingSnapshot; now_s: number }) {
  const [box, size] = useMeasuredSize()
  const [selected, setSelected] = useState<string>()
  const cells = useMemo(() => snapshot.agents.map(toAgentMapCell), [snapshot])
  const cell = findByName(cells, selected)
  return (
    <section className={styles.agents} aria-labelledby="agents">
      <h2 id="agents">
        The {SHARED_CLUSTER_AGENT_COUNT} agents at {now_s} s
      </h2>
      <p data-chosen={selected}>{cell ? describeAgentCell(cell) : 'Select an agent to see which framework uses it.'}</p>
      <div ref={box} className={styles.map}>
        {size && (
          <AgentUsageGrid
            cells={cells}
            identities={SHARED_CLUSTER_FRAMEWORK_STYLES}
            size={size}
            selected={selected}
            onChoose={setSelected}
          />
        )}
      </div>
    </section>
  )
}

function toAgentMapCell({ name, framework, offeredNotebook }: AgentUsageInOneSecond): AgentCellViewModel {
  return {
    name,
    status: 'member',
    held: framework === undefined ? [] : [{ framework, share: 1 }],
    offered: offeredNotebook === undefined ? 0 : 1,
    offeredTo: offeredNotebook === undefined ? [] : [offeredNotebook],
    declinedBy: [],
  }
}
