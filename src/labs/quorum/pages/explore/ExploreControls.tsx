import { useId } from 'react'
import { DiscreteValueSlider } from '../../../../ui/controls/DiscreteValueSlider.tsx'
import { ParameterSlider } from '../../../../ui/controls/ParameterSlider.tsx'
import styles from './ExploreControls.module.css'
import type { QuorumCalculatorSettings } from './exploreSettings.ts'
import { QUORUM_METRICS } from './metrics.ts'

const FAILURE_PROBABILITIES = [0, 0.0001, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.3, 0.4, 0.5] as const

interface QuorumCalculatorControlsProps {
  settings: QuorumCalculatorSettings
  onChange(change: Partial<QuorumCalculatorSettings>): void
}

/** The sliders for failures, and the value of each metric. The map shows the selected metric. */
export function QuorumCalculatorControls({ settings, onChange }: QuorumCalculatorControlsProps) {
  const idPrefix = useId()
  return (
    <div className={styles.settings}>
      <div>
        <ParameterSlider
          letter="k"
          description="lost disks"
          min={0}
          max={settings.w}
          value={settings.lost}
          onChange={(lost) => onChange({ lost })}
        />
        <DiscreteValueSlider
          letter="p"
          description="failure chance"
          stops={FAILURE_PROBABILITIES}
          value={settings.p}
          onChange={(p) => onChange({ p })}
        />
      </div>
      <fieldset className={styles.figures}>
        <legend>Metric to show in the map</legend>
        {QUORUM_METRICS.map(({ id, name, meaning, text, of }) => (
          <label key={id} title={meaning} data-figure={id}>
            <input
              type="radio"
              name="figure"
              checked={settings.figure === id}
              onChange={() => onChange({ figure: id })}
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
