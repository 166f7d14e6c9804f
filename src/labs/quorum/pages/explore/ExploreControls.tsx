import { useId } from 'react'
import { inclusiveIntegerRange } from '../../../../engine/text/collections.ts'
import { DiscreteValueSlider } from '../../../../ui/controls/DiscreteValueSlider.tsx'
import { ParameterSlider } from '../../../../ui/controls/ParameterSlider.tsx'
import box from '../../panes/Verdict.module.css'
import styles from './ExploreControls.module.css'
import { QUORUM_CALCULATOR_N_LIMITS, type QuorumCalculatorSettings, withQuorumParameters } from './exploreSettings.ts'
import { QUORUM_METRICS, type QuorumSystemParameters } from './metrics.ts'

/** The slider's values for N: every small N, and then a selection up to the maximum. */
const N_VALUES = [...inclusiveIntegerRange(1, 10), 12, 15, 20, 25, 30, 40, 50, 60, 80, QUORUM_CALCULATOR_N_LIMITS.most]
const FAILURE_PROBABILITIES = [0, 0.0001, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.3, 0.4, 0.5] as const

interface QuorumCalculatorControlsProps {
  settings: QuorumCalculatorSettings
  onChange(settings: QuorumCalculatorSettings): void
}

/** The sliders and the resulting value of each metric. The selected metric is shown in the table. */
export function QuorumCalculatorControls({ settings, onChange }: QuorumCalculatorControlsProps) {
  const { n, w, r } = settings
  const overlaps = w + r > n
  const idPrefix = useId()
  const bind = (name: keyof QuorumSystemParameters) => ({
    value: settings[name],
    onChange: (value: number) => onChange(withQuorumParameters(settings, { [name]: value })),
  })
  return (
    <div className={styles.settings}>
      <section aria-label="Quorum sizes">
        <DiscreteValueSlider letter="N" description="replicas" stops={N_VALUES} {...bind('n')} />
        <ParameterSlider letter="W" description="write quorum" max={n} {...bind('w')} />
        <ParameterSlider letter="R" description="read quorum" max={n} {...bind('r')} />
        <ParameterSlider letter="k" description="lost disks" min={0} max={w} {...bind('lost')} />
        <DiscreteValueSlider letter="p" description="failure chance" stops={FAILURE_PROBABILITIES} {...bind('p')} />
        <p className={`${box.verdict} ${overlaps ? '' : box.apart}`} data-overlaps={overlaps}>
          <b>
            {w} + {r} {overlaps ? '>' : '≤'} {n}
          </b>
          <span>{overlaps ? 'W + R > N: the quorums always overlap.' : 'W + R ≤ N: overlap is not guaranteed.'}</span>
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
