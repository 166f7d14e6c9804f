import { useState } from 'react'
import type { RunResultCheck } from '../../../../engine/scenario/scenario.ts'
import { indexItemsBy } from '../../../../engine/text/collections.ts'
import { editKeyStep } from '../editorStore.ts'
import { describeRunResultCheck, formatValueOfKeyStepCheck } from '../model/describeRunResultCheck.ts'
import type { DraftKeyStep } from '../model/lectureDraft.ts'
import {
  doesRunResultPassCheck,
  readActualValueForCheck,
  roundValueOfKeyStepCheck,
} from '../model/proposeKeyStepChecks.ts'
import type { LectureStopAnalysisState } from '../useLectureStopAnalysis.ts'
import styles from './EditorForm.module.css'

const keyOf = ({ path, equals }: RunResultCheck) => JSON.stringify([path, equals])

/** The checks of a headline as checkboxes: the key step's own checks, and those that the editor proposes. */
export function KeyStepAssertionList({
  keyStep,
  analysis,
  error,
}: LectureStopAnalysisState & { keyStep: DraftKeyStep }) {
  // An unticked check stays in the list, so that the user can tick it again.
  const [initialChecks] = useState(keyStep.check)
  const { result, proposedChecks = [] } = analysis?.keySteps.get(keyStep.at) ?? {}
  const listed = indexItemsBy([...initialChecks, ...proposedChecks, ...keyStep.check], (check) => keyOf(check))
  const ticked = new Set(keyStep.check.map(keyOf))
  const isFailing = (check: RunResultCheck) => result !== undefined && !doesRunResultPassCheck(check, result)
  const toggle = (key: string, toggled: RunResultCheck) => {
    const check = ticked.has(key) ? keyStep.check.filter((other) => keyOf(other) !== key) : [...keyStep.check, toggled]
    editKeyStep(keyStep.id, { check })
  }
  const findWarning = () => {
    if (error !== undefined) return `Could not compute the results. ${error}`
    if (analysis && result === undefined) return `The run has no step “${keyStep.at}”. Remove this step.`
    return keyStep.check.some(isFailing) && 'A check fails, so the headline will not be projected. Untick that check.'
  }
  const warning = findWarning()
  return (
    <fieldset className={styles.group} aria-busy={analysis === undefined && error === undefined}>
      <legend>Checks that keep the headline true</legend>
      <p className={styles.note}>
        If a ticked fact is false at this step, for example after you edit the run, the class sees the automatic
        description of the step instead of your headline.
      </p>
      {[...listed].map(([key, check]) => (
        <label key={key} className={styles.check} title={check.path}>
          <input type="checkbox" checked={ticked.has(key)} onChange={() => toggle(key, check)} />
          <span>
            {describeRunResultCheck(check, analysis?.invariantLabels)}
            {result && isFailing(check) && (
              <strong>
                {' '}
                Fails: the value is{' '}
                {formatValueOfKeyStepCheck(roundValueOfKeyStepCheck(readActualValueForCheck(check, result)))}.
              </strong>
            )}
          </span>
        </label>
      ))}
      {ticked.size === 0 && <p className={styles.note}>Without a check, the headline is always projected.</p>}
      {warning && (
        <p className={styles.warning} role="alert">
          {warning}
        </p>
      )}
    </fieldset>
  )
}
