import { useId } from 'react'
import type {
  Experiment,
  ExperimentParameter,
  ParameterSweep,
  ParameterValidationError,
  ParameterValue,
  ParameterValues,
} from '../../../experiments/experiment.ts'
import { defaultParameterValues, validateParameters } from '../../../experiments/parameterValues.ts'
import { validateEveryRunOfSweep } from '../../../experiments/sweeps.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import fieldStyles from '../../../ui/controls/Field.module.css'
import { NumberStepper } from '../../../ui/controls/NumberStepper.tsx'
import {
  formatErrorWithParameterName,
  formatParameterBounds,
  formatParameterError,
  formatParameterName,
  formatParameterWithValue,
} from '../model/text.ts'
import { hasDefaultParameters } from '../model/urlState.ts'
import styles from './ExperimentParameterForm.module.css'

interface ExperimentParameterFormProps {
  experiment: Experiment
  drafts: ParameterValues
  /** Whether an experiment is running, so that no other can be started. */
  busy: boolean
  onChange(drafts: ParameterValues): void
  /** @param sweep the index of the sweep, or undefined for a single run. */
  onRun(sweep?: number): void
}

/**
 * A form for an experiment's parameters, with buttons that start a run or a sweep. `drafts` holds the values as they
 * were typed.
 */
export function ExperimentParameterForm({ experiment, drafts, busy, onChange, onRun }: ExperimentParameterFormProps) {
  const checked = validateParameters(experiment, drafts)
  const errors = 'errors' in checked ? checked.errors : []
  const isBlocked = busy || errors.length > 0
  // The parameter that a lecturer is most likely to change: the swept parameter, or else the first.
  const main = experiment.sweeps?.[0]?.parameter ?? experiment.parameters[0]?.name
  return (
    <form
      className={styles.form}
      aria-label="Parameters"
      noValidate
      onSubmit={(event) => {
        event.preventDefault()
        if (!isBlocked) onRun()
      }}
    >
      {experiment.parameters.map((parameter) => (
        <Field
          key={parameter.name}
          parameter={parameter}
          draft={drafts[parameter.name] ?? parameter.default}
          isMain={parameter.name === main}
          isIdle={isIdle(parameter, drafts)}
          error={errors.find(({ path }) => path === parameter.name)}
          onChange={(value) => onChange({ ...drafts, [parameter.name]: value })}
        />
      ))}
      <div className={styles.actions}>
        <Button type="submit" weight="solid" disabled={isBlocked}>
          Run
        </Button>
        <Button
          data-aside
          weight="quiet"
          disabled={hasDefaultParameters(experiment, drafts)}
          onClick={() => onChange(defaultParameterValues(experiment))}
        >
          Reset to defaults
        </Button>
      </div>
      {experiment.sweeps?.map((sweep, i) => {
        const [error] = 'values' in checked ? validateEveryRunOfSweep(experiment, sweep, checked.values) : []
        return (
          <div key={sweep.title} className={styles.sweep} data-aside>
            <Button
              aria-label={`Run sweep: ${sweep.title}`}
              disabled={isBlocked || error !== undefined}
              onClick={() => onRun(i)}
            >
              Run sweep
            </Button>
            <p>
              {sweep.title}
              <small>
                {error === undefined
                  ? describeSweep(sweep)
                  : `This sweep cannot run with the current values. ${formatErrorWithParameterName(error)}`}
              </small>
            </p>
          </div>
        )
      })}
    </form>
  )
}

function describeSweep({ parameter, values, fixed = {} }: ParameterSweep): string {
  const words = Object.keys(fixed).map((name) => formatParameterWithValue(name, fixed))
  const others = words.length === 0 ? '' : `, with ${words.join(', ')}`
  return `Tries ${values.length} values of “${formatParameterName(parameter)}”${others}`
}

/** Whether the parameter has no effect with the current values of the other parameters. */
function isIdle(parameter: ExperimentParameter, drafts: ParameterValues): boolean {
  const only = parameter.kind === 'number' ? parameter.only : undefined
  return only !== undefined && drafts[only.parameter] !== only.value
}

interface FieldProps {
  parameter: ExperimentParameter
  draft: ParameterValue
  /** Whether the field is also shown in presenter mode. */
  isMain: boolean
  /** Whether the field is disabled because it currently has no effect. */
  isIdle: boolean
  error: ParameterValidationError | undefined
  onChange(value: ParameterValue): void
}

function Field({ parameter, draft, isMain, isIdle, error, onChange }: FieldProps) {
  const id = useId()
  const title = formatParameterName(parameter.name)
  const shared = { id, disabled: isIdle, 'aria-describedby': `${id}-help`, 'aria-invalid': error !== undefined }
  return (
    <div className={fieldStyles.field} data-parameter={parameter.name} data-aside={!isMain || undefined}>
      {parameter.name === 'seed' && parameter.kind === 'number' ? (
        <NumberStepper
          label={title}
          title={parameter.meaning}
          value={Number(draft)}
          min={parameter.min}
          max={parameter.max}
          onChange={onChange}
        />
      ) : (
        <>
          <label htmlFor={id}>{title}</label>
          {parameter.kind === 'choice' || parameter.kind === 'file' ? (
            <select {...shared} value={String(draft)} onChange={(event) => onChange(event.target.value)}>
              {parameter.options.map((option) => (
                <option key={option} value={option}>
                  {parameter.kind === 'file' ? /[^/]*(?=\.)/.exec(option)?.[0] : option}
                </option>
              ))}
            </select>
          ) : parameter.kind === 'switch' ? (
            <input
              {...shared}
              type="checkbox"
              checked={draft === true || draft === 'true'}
              onChange={(event) => onChange(event.target.checked)}
            />
          ) : (
            <input
              {...shared}
              type="text"
              inputMode={parameter.kind === 'number' ? 'decimal' : 'text'}
              autoComplete="off"
              spellCheck={false}
              value={String(draft)}
              onChange={(event) => onChange(event.target.value)}
            />
          )}
        </>
      )}
      <p id={`${id}-help`} className={error === undefined ? fieldStyles.help : fieldStyles.error} data-aside>
        {error === undefined
          ? [parameter.meaning, formatParameterBounds(parameter)].filter(Boolean).join(' ')
          : formatParameterError(error)}
      </p>
    </div>
  )
}
