import { useId } from 'react'
import { integersBetween } from '../../../../engine/text/collections.ts'
import { DiscreteValueSlider } from '../../../../ui/controls/DiscreteValueSlider.tsx'
import { ParameterSlider } from '../../../../ui/controls/ParameterSlider.tsx'
import box from '../../panes/Verdict.module.css'
import styles from './ExploreControls.module.css'
import { CALCULATOR_REPLICA_LIMITS, type QuorumCalculatorSettings, withQuorumParameters } from './exploreSettings.ts'
import { QUORUM_METRICS, type QuorumSystemParameters } from './metrics.ts'

/** The slider's values for N: every small N, and then a selection up to the maximum. */
const N_VALUES = [...integersBetween(1, 10), 12, 15, 20, 25, 30, 40, 50, 60, 80, CALCULATOR_REPLICA_LIMITS.most]
const FAILURE_PROBABILITIES = [0, 0.0001, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.3, 0.4, 0.5] as const

interface QuorumCalculatorControlsProps {
  settings: QuorumCalculatorSettings
  onChange(settings: QuorumCalculatorSettings): void
}

/** The sliders and the resulting value of each metric. The selected metric is shown in the table. */
export function QuorumCalculatorControls({ settings, onChange }: QuorumCalculatorControlsProps) {
  const { n, w, r, lost, p } = settings
  const idPrefix = useId()
  const set = (sizes: Partial<QuorumSystemParameters>) => onChange(withQuorumParameters(settings, sizes))
  return (
    <div className={styles.settings}>
      <section aria-label="Quorum sizes">
        <DiscreteValueSlider
          letter="N"
          description="replicas"
          stops={N_VALUES}
          value={n}
          onChange={(n) => set({ n })}
        />
        <ParameterSlider letter="W" description="write quorum" max={n} value={w} onChange={(to) => set({ w: to })} />
        <ParameterSlider letter="R" description="read quorum" max={n} value={r} onChange={(to) => set({ r: to })} />
        <ParameterSlider
          letter="k"
          description="lost disks"
          min={0}
          max={w}
          value={lost}
          onChange={(to) => set({ lost: to })}
        />
        <DiscreteValueSlider
          letter="p"
          description="failure chance"
          stops={FAILURE_PROBABILITIES}
          value={p}
          onChange={(p) => set({ p })}
        />
        <p className={`${box.verdict} ${w + r > n ? '' : box.apart}`} data-overlaps={w + r > n}>
          <b>
            {w} + {r} {w + r > n ? '>' : '≤'} {n}
          </b>
          <span>{w + r > n ? 'W + R > N: the quorums always overlap.' : 'W + R ≤ N: overlap is not guaranteed.'}</span>
        </p>
      </section>
      <fieldset className={styles.figures}>
        <legend>Metric to show in the table</legend>
        {QUORUM_METRICS.map(({ id, name, meaning, text, of }) => (
          <label key={id} title={meaning} data-figure={id}>
            <input
              type="radio"
              name="figure"
              checked={settings.figure === id}
              onChange={() => onChange({ ...settings, figure: id })}
              aria-describedby={`${idPrefix}${id}`}
            />
            <span>{name}</span>
            <output id={`${idPrefix}${id}`}>{text(of(settings))}</output>
          </label>
        ))}
      </fieldset>
    </div>
  )
}
