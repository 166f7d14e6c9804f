import { Check } from 'lucide-react'
import {
  type ClusterSharingHistory,
  meanHadoopAgentCountInNextMinute,
} from '../../../../page-models/mesos/sharing/history.ts'
import type { ClusterSharingUrlState } from '../../../../page-models/mesos/sharing/urlState.ts'
import {
  SHARED_CLUSTER_AGENT_COUNT,
  STARVATION_REMEDIES,
  type StarvationRemedy,
} from '../../../../page-models/mesos/sharing/workload.ts'
import { Button } from '../../../../ui/controls/Button.tsx'
import styles from './StarvationRemedyPicker.module.css'
import { STARVATION_REMEDY_EXPLANATIONS, STARVATION_REMEDY_LABELS } from './text.ts'
import type { ForecastsByStarvationRemedy } from './useHistories.ts'

interface StarvationRemedyPickerProps extends ClusterSharingUrlState {
  history: ClusterSharingHistory
  forecasts: ForecastsByStarvationRemedy
  /** The earliest time at which a remedy can be previewed or applied. */
  earliest_s: number
  onChange(change: (old: ClusterSharingUrlState) => Partial<ClusterSharingUrlState>): void
}

/**
 * Lists the remedies for Hadoop's starvation, each with the average number of agents that Hadoop would get in the next
 * minute.
 */
export function StarvationRemedyPicker(props: StarvationRemedyPickerProps) {
  const { history, forecasts, now_s, earliest_s, tried, applied, onChange } = props
  const apply = (remedy: StarvationRemedy) =>
    onChange((old) => ({ tried: undefined, applied: [...old.applied, { remedy, at_s: old.now_s }] }))
  const undo = () => onChange((old) => ({ applied: old.applied.slice(0, -1) }))
  const last = applied.at(-1)
  const canApply = tried !== undefined && forecasts[tried] !== undefined
  return (
    <section className={styles.remedies} aria-labelledby="remedies">
      <h2 id="remedies">Ways to help Hadoop</h2>
      <p className={styles.unit}>Average agents for Hadoop, next minute</p>
      <ul className={styles.list}>
        {[undefined, ...STARVATION_REMEDIES].map((remedy) => {
          const done = applied.find((item) => item.remedy === remedy)
          if (done !== undefined)
            return (
              <li key={done.remedy} data-remedy={done.remedy} data-applied>
                <span className={styles.applied}>
                  <Check size={18} />
                  {STARVATION_REMEDY_LABELS[done.remedy]}
                </span>
                <b>from {done.at_s} s</b>
              </li>
            )
          const forecast = remedy === undefined ? history : forecasts[remedy]
          const agents = forecast && meanHadoopAgentCountInNextMinute(forecast, now_s)
          return (
            <li key={remedy ?? 'nothing'} data-remedy={remedy ?? 'nothing'}>
              <label>
                <input
                  type="radio"
                  name="remedy"
                  checked={tried === remedy}
                  onChange={() => onChange(() => ({ tried: remedy }))}
                />
                {remedy === undefined ? (last ? 'No further change' : 'No change') : STARVATION_REMEDY_LABELS[remedy]}
              </label>
              <span className={styles.bar} aria-hidden="true">
                <span style={{ width: `${((agents ?? 0) / SHARED_CLUSTER_AGENT_COUNT) * 100}%` }} />
              </span>
              <b>{agents ?? '…'}</b>
            </li>
          )
        })}
      </ul>
      <div className={styles.do}>
        <Button weight="solid" disabled={!canApply} onClick={() => tried !== undefined && apply(tried)}>
          Apply at {now_s} s
        </Button>
        {last && <Button onClick={undo}>Undo the change at {last.at_s} s</Button>}
      </div>
      <p className={styles.why} data-aside={now_s >= earliest_s || undefined}>
        {now_s < earliest_s
          ? `You can make a change from ${earliest_s} s onward.`
          : STARVATION_REMEDY_EXPLANATIONS[tried ?? last?.remedy ?? 'nothing']}
      </p>
    </section>
  )
}
