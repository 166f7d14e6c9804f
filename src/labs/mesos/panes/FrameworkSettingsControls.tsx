import { sort } from 'd3-array'
import { distinctItems } from '../../../engine/text/collections.ts'
import { NumberStepper } from '../../../ui/controls/NumberStepper.tsx'
import { InspectorField } from '../../../ui/panes/NodeInspector.tsx'
import { editFrameworkSettings, findFrameworkSettings } from '../parameters/frameworkSettings.ts'
import styles from '../parameters/settingFields.module.css'
import { useMesosScenario } from '../typedRun.ts'

/**
 * The menu options for how long the master waits before it offers declined resources again. If the framework's current
 * setting is not in this list, the menu shows it as an extra option.
 */
const FILTER_TIMES_s = [0, 1, 5, 30, 60, 300]

/** The controls for how a framework answers offers and for its weight. Each change runs the scenario again. */
export function FrameworkSettingsControls({ name }: { name: string }) {
  const scenario = useMesosScenario()
  const settings = scenario && findFrameworkSettings(scenario, name)
  if (settings === undefined) return null
  const { tasksPerOffer, refuse_s, weight } = settings
  const filterTimes = sort(new Set([...FILTER_TIMES_s, refuse_s]))
  return (
    <>
      <InspectorField title="launches" name="tasksPerOffer">
        <label className={styles.choice}>
          <select
            aria-label="Tasks per offer"
            value={tasksPerOffer ?? 'all'}
            onChange={({ target }) =>
              editFrameworkSettings(name, 'the number of tasks per offer', {
                tasksPerOffer: target.value === 'all' ? undefined : Number(target.value),
              })
            }
          >
            <option value="all">all tasks that fit</option>
            {distinctItems([1, 2, 3, 4, tasksPerOffer ?? 1]).map((count) => (
              <option key={count} value={count}>
                {count === 1 ? '1 task per offer' : `${count} tasks per offer`}
              </option>
            ))}
          </select>
        </label>
      </InspectorField>
      <InspectorField title="filter time" name="refuse_s">
        <label className={styles.choice}>
          <select
            aria-label="Time before declined resources are offered again"
            value={refuse_s}
            onChange={({ target }) =>
              editFrameworkSettings(name, 'the filter time', { refuse_s: Number(target.value) })
            }
          >
            {filterTimes.map((seconds) => (
              <option key={seconds} value={seconds}>
                {seconds} s
              </option>
            ))}
          </select>
        </label>
        <NumberStepper
          label="Weight"
          title="A framework with twice the weight gets twice the share"
          value={weight}
          max={10}
          onChange={(value) => editFrameworkSettings(name, 'the weight', { weight: value })}
        />
      </InspectorField>
    </>
  )
}
