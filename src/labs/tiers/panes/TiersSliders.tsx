import { compareNumbers, distinctItems } from '../../../engine/text/collections.ts'
import { formatProbabilityAsOneInN } from '../../../protocols/tiers/parameters.ts'
import { DiscreteValueSlider } from '../../../ui/controls/DiscreteValueSlider.tsx'
import { SecondarySettings } from '../../../ui/controls/SecondarySettings.tsx'
import { editWebTiersSettings, minAllowedShardsAndReplicas } from '../edits.ts'
import { useWebTiersRun } from '../typedRun.ts'
import styles from './panes.module.css'

const COUNTS = [1, 2, 3, 4, 6, 8, 12, 16, 32, 50, 100, 200]

interface Setting {
  readonly name: 'fanOut' | 'slow' | 'hedge_ms' | 'shards' | 'replicas' | 'cacheSize' | 'skew'
  readonly letter: string
  readonly description: string
  readonly stops: readonly number[]
  /** Whether presenter mode offers the setting. */
  readonly isMain?: true
  readonly text?: (value: number) => string
}

const FAN_OUT: Setting = { name: 'fanOut', letter: 'k', description: 'Shards per page', stops: COUNTS, isMain: true }

const OTHER_SETTINGS: readonly Setting[] = [
  {
    name: 'slow',
    letter: 'p',
    description: 'Slow replies',
    stops: [0, 0.0001, 0.001, 0.01, 0.02, 0.05, 0.1, 0.25],
    text: formatProbabilityAsOneInN,
  },
  {
    name: 'hedge_ms',
    letter: 'h',
    description: 'Hedge after',
    stops: [0, 10, 20, 30, 40, 60, 80],
    text: (ms) => (ms > 0 ? `${ms} ms` : 'never'),
    isMain: true,
  },
  { name: 'shards', letter: 'n', description: 'Shards', stops: COUNTS },
  { name: 'replicas', letter: 'r', description: 'Replicas', stops: [1, 2, 3], isMain: true },
  { name: 'cacheSize', letter: 'c', description: 'Cache size', stops: [0, 1, 2, 5, 10, 20, 50, 100] },
  { name: 'skew', letter: 's', description: 'Popularity skew', stops: [0, 0.5, 1, 1.5, 2, 3] },
]

/** The slider for the number of shards per request. It is always visible, unlike the sliders in the settings menu. */
export const FanOutSlider = () => <Sliders settings={[FAN_OUT]} />

export const WebTiersSlidersExceptFanOut = () => <Sliders settings={OTHER_SETTINGS} />

/** Shows one slider per setting. Moving a slider reruns both the scenario and the load test. */
function Sliders({ settings }: { settings: readonly Setting[] }) {
  const run = useWebTiersRun()
  if (run === undefined) return null
  const minimums = minAllowedShardsAndReplicas(run.scenario)
  return (
    <div className={styles.sliders}>
      {settings.map(({ name, letter, description, stops, text = String, isMain }) => {
        const value = run.scenario.config[name]
        const values = distinctItems([...stops, value])
          .filter((item) => item >= (minimums[name] ?? 0))
          .sort(compareNumbers)
        const slider = (
          <DiscreteValueSlider
            key={name}
            letter={letter}
            description={description}
            stops={values}
            value={value}
            text={text(value)}
            onChange={(to) => editWebTiersSettings(description, { [name]: to })}
          />
        )
        return isMain ? slider : <SecondarySettings key={name}>{slider}</SecondarySettings>
      })}
    </div>
  )
}
