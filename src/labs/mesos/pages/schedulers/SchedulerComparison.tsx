import type { ComponentProps, ReactNode } from 'react'
import { WORKLOAD_FRAMEWORK_NAMES } from '../../../../experiments/mesos/schedulerWorkloads.ts'
import type { ComparedSchedulerResults } from '../../../../page-models/mesos/schedulers/runs.ts'
import { NarrationOrLectureHeadline } from '../../../../ui/narration/Narration.tsx'
import { LabPageFrame } from '../../../../ui/page/LabPageFrame.tsx'
import { getFillOfExampleFramework } from '../../model/frameworkStyle.ts'
import playbackStyles from '../playback.module.css'
import { explainSchedulerWorkload, narrateSchedulerRuns } from './narration.ts'
import styles from './SchedulerComparison.module.css'
import { SchedulerComparisonRow } from './SchedulerComparisonRow.tsx'
import { SchedulerComparisonTimeline } from './SchedulerComparisonTimeline.tsx'
import { GANTT_MARKS, getLongestMakespan_us } from './SchedulerGanttChart.tsx'

interface SchedulerComparisonProps {
  title: string
  /** The results of the runs to compare. Undefined until they have been computed. */
  outcomes: ComparedSchedulerResults | undefined
  /** The requested playhead time. It is clamped to the end of the longest run. */
  wanted_us: number
  /** Whether `outcomes` matches the user's current selection. */
  isReady: boolean
  onGo: (to_us: number) => void
  /** The page's controls. */
  children?: ReactNode
}

/** Shows several runs of the same workload, one below the other, with a shared playhead. */
export function SchedulerComparison({ title, outcomes, wanted_us, isReady, onGo, children }: SchedulerComparisonProps) {
  const last_us = outcomes ? getLongestMakespan_us(outcomes) : 0
  const now_us = Math.min(wanted_us, last_us)
  return (
    <LabPageFrame
      className={`${playbackStyles.page} ${styles.page}`}
      title={title}
      narration={
        <NarrationOrLectureHeadline
          sentence={[outcomes ? narrateSchedulerRuns(outcomes, now_us) : 'Computing the runs…']}
        />
      }
      actions={children}
      areActionsSettings
      footer={
        outcomes && <SchedulerComparisonTimeline outcomes={outcomes} now_us={now_us} last_us={last_us} onGo={onGo} />
      }
      data-computed={isReady || undefined}
      aria-busy={!isReady}
      data-seconds={now_us / 1e6}
    >
      <div className={styles.figure}>
        <p className={styles.why} data-aside>
          {outcomes && explainSchedulerWorkload(outcomes)}
        </p>
        {outcomes && <SchedulerGanttLegend outcomes={outcomes} />}
        <div className={styles.rows}>
          {outcomes?.map((outcome) => (
            <SchedulerComparisonRow
              key={`${outcome.scheduler} ${outcome.load}`}
              outcome={outcome}
              outcomes={outcomes}
              now_us={now_us}
            />
          ))}
        </div>
      </div>
    </LabPageFrame>
  )
}

/** Explains the shapes in the charts. Locks and conflicts are listed only if they occur. */
function SchedulerGanttLegend({ outcomes }: { outcomes: ComparedSchedulerResults }) {
  const hasLocked = outcomes.some(({ locked }) => locked.length > 0)
  const hasConflicts = outcomes.some(({ conflicts }) => conflicts.length > 0)
  return (
    <ul className={playbackStyles.legend}>
      {WORKLOAD_FRAMEWORK_NAMES.map((name) => (
        <LegendItem key={name} label={name} fill={getFillOfExampleFramework(name)} />
      ))}
      <LegendItem label="Idle while tasks wait" {...GANTT_MARKS.idle} />
      {hasLocked && <LegendItem label="Locked by an offer" {...GANTT_MARKS.locked} />}
      {hasConflicts && (
        <li>
          <svg width="12" height="12" aria-hidden="true">
            <path {...GANTT_MARKS.conflict} d="M2 2l8 8m0 -8l-8 8" />
          </svg>
          Conflict
        </li>
      )}
      <li>Rows: machines. Below the line: queued tasks.</li>
      <li>Left to right: time.</li>
    </ul>
  )
}

function LegendItem({ label, ...paint }: { label: string } & ComponentProps<'rect'>) {
  return (
    <li>
      <svg width="24" height="12" aria-hidden="true">
        <rect x="1" y="1" width="22" height="10" rx="1.5" {...paint} />
      </svg>
      {label}
    </li>
  )
}
