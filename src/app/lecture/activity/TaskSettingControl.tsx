import type { TaskSetting } from '../../../engine/lecture/lectureKeyStep.ts'
import { withTaskSettings } from '../../../engine/lecture/task.ts'
import { valueAtResultPath } from '../../../engine/run/resultSnapshot.ts'
import styles from '../../../features/challenge/TaskPanel.module.css'
import { editScenarioConfig } from '../../../store/session/editConfig.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { ParameterSlider } from '../../../ui/controls/ParameterSlider.tsx'
import { SegmentedControl } from '../../../ui/controls/SegmentedControl.tsx'

/** More buttons do not fit into one row of the panel. */
const MAX_BUTTONS = 7

const formatValue = (value: unknown): string =>
  typeof value === 'boolean' ? (value ? 'On' : 'Off') : (JSON.stringify(value) ?? '').replaceAll('"', '')

/** Offers the values of a task's setting as buttons, or as a slider if there are many. */
export function TaskSettingControl({ setting, opened }: { setting: TaskSetting; opened: LoadedRun }) {
  const { name, label, values, names, unit } = setting
  const current = valueAtResultPath(opened.scenario.config, name.split('.'))
  const index = values.findIndex((value) => JSON.stringify(value) === JSON.stringify(current))
  const textOf = (value: unknown, i: number) => names?.[i] ?? `${formatValue(value)}${unit ? ` ${unit}` : ''}`
  const choose = (i: number) =>
    editScenarioConfig(label, (config: object) => withTaskSettings(config, { [name]: values[i] }), opened.cursor)
  return values.length > MAX_BUTTONS ? (
    <div className={styles.slider}>
      <ParameterSlider
        description={label}
        min={0}
        max={values.length - 1}
        value={Math.max(0, index)}
        text={textOf(current, index)}
        onChange={choose}
      />
    </div>
  ) : (
    <div className={styles.setting}>
      <b>{label}</b>
      <SegmentedControl
        label={label}
        options={Object.fromEntries(values.map((value, i) => [String(i), textOf(value, i)]))}
        value={String(index)}
        onChange={(i) => choose(Number(i))}
      />
    </div>
  )
}
