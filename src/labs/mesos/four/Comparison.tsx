import type { ReactNode } from 'react'
import type { SchedulerRunResult } from '../../../experiments/mesos/utilizationRun.ts'
import { PageNarration } from '../../../ui/Narration.tsx'
import { Architecture } from './Architecture.tsx'
import styles from './Comparison.module.css'
import { Legend } from './Legend.tsx'
import { sentenceAt, whyOf } from './sentences.ts'
import { TimeBar } from './TimeBar.tsx'

/** Shows several runs of the same workload, one below the other, with a shared playhead. */
export function Comparison({
  title,
  outcomes,
  wanted_us,
  isReady,
  onGo,
  children,
}: {
  title: string
  /** Undefined until the runs have been computed. */
  outcomes: readonly SchedulerRunResult[] | undefined
  /** The requested playhead time. It is clamped to the end of the longest run. */
  wanted_us: number
  /** Whether `outcomes` matches the user's current selection. */
  isReady: boolean
  onGo: (to_us: number) => void
  /** The page's controls. */
  children?: ReactNode
}) {
  const last_us = Math.max(...(outcomes?.map(({ figures }) => figures.makespan_s * 1e6) ?? [0]))
  const now_us = Math.min(wanted_us, last_us)
  return (
    <div className={styles.page} data-projected data-computed={isReady || undefined} data-seconds={now_us / 1e6}>
      <header className={styles.top}>
        <h1 className="visually-hidden">{title}</h1>
        <div className={styles.voice}>
          <PageNarration sentence={[outcomes ? sentenceAt(outcomes, now_us) : 'Computing the runs…']} />
        </div>
        {children && <div data-aside>{children}</div>}
        <p className={styles.why} data-aside>
          {outcomes && whyOf(outcomes)}
        </p>
        {outcomes && <Legend outcomes={outcomes} />}
      </header>
      <div className={styles.rows}>
        {outcomes?.map((outcome) => (
          <Architecture
            key={`${outcome.scheduler} ${outcome.load}`}
            outcome={outcome}
            outcomes={outcomes}
            now_us={now_us}
          />
        ))}
      </div>
      {outcomes && <TimeBar outcomes={outcomes} now_us={now_us} last_us={last_us} onGo={onGo} />}
    </div>
  )
}
