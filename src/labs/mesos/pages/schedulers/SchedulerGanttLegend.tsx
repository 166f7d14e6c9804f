import type { SchedulerRunResult } from '../../../../experiments/mesos/runScheduler.ts'
import { WORKLOAD_FRAMEWORKS } from '../../../../experiments/mesos/schedulerWorkloads.ts'
import styles from './SchedulerComparison.module.css'
import marks from './SchedulerGantt.module.css'
import { getWorkloadFrameworkFill } from './SchedulerGantt.tsx'

/** Explains the shapes in the charts. Locks and conflicts are listed only if they occur. */
export function SchedulerGanttLegend({ outcomes }: { outcomes: readonly SchedulerRunResult[] }) {
  const hasLocked = outcomes.some(({ locked }) => locked.length > 0)
  const hasConflicts = outcomes.some(({ conflicts }) => conflicts.length > 0)
  return (
    <ul className={styles.legend}>
      {WORKLOAD_FRAMEWORKS.map((name) => (
        <li key={name}>
          <Sample fill={getWorkloadFrameworkFill(name)} />
          {name}
        </li>
      ))}
      <li>
        <Sample className={marks.hole} />
        Idle while tasks wait
      </li>
      {hasLocked && (
        <li>
          <Sample className={marks.locked} />
          Locked by an offer
        </li>
      )}
      {hasConflicts && (
        <li>
          <svg width="12" height="12" aria-hidden="true">
            <path className={marks.conflict} d="M2 2l8 8m0 -8l-8 8" />
          </svg>
          Conflict
        </li>
      )}
      <li>
        <Sample className={marks.waiting} fill={getWorkloadFrameworkFill('Hadoop')} />
        Queued tasks (below line)
      </li>
    </ul>
  )
}

function Sample({ className, fill }: { className?: string | undefined; fill?: string }) {
  return (
    <svg width="24" height="12" aria-hidden="true">
      <rect className={className} x="1" y="1" width="22" height="10" rx="1.5" fill={fill} />
    </svg>
  )
}
