import { useState } from 'react'
import { LECTURE_SCREEN_LIMITS } from '../../../../engine/lecture/keyStepSchema.ts'
import type { LectureTask, TaskGoal } from '../../../../engine/lecture/lectureKeyStep.ts'
import { readCheckedValue } from '../../../../engine/run/resultSnapshot.ts'
import { comparisonOf } from '../../../../engine/scenario/comparisons.ts'
import type { RunResultCheck } from '../../../../engine/scenario/scenario.ts'
import { toCanonicalJson } from '../../../../engine/text/canonical.ts'
import { indexItemsBy } from '../../../../engine/text/collections.ts'
import { Button } from '../../../../ui/controls/Button.tsx'
import type { LectureStopAnalysis } from '../analyzeLectureStop.ts'
import { startSolvingTask } from '../editorActions.ts'
import { editKeyStep } from '../editorStore.ts'
import { describeGoalCheck } from '../model/describeGoalCheck.ts'
import { formatValueOfKeyStepCheck, parseValueOfKeyStepCheck } from '../model/describeRunResultCheck.ts'
import type { DraftKeyStep } from '../model/lectureDraft.ts'
import { listCheckableValues } from '../model/proposeKeyStepChecks.ts'
import styles from './EditorForm.module.css'
import { LectureEditorFieldGroup, LectureEditorTextField, RemovePartButton } from './FormControls.tsx'

const limits = LECTURE_SCREEN_LIMITS

interface Props {
  readonly keyStep: DraftKeyStep
  readonly task: LectureTask
  readonly analysis: LectureStopAnalysis | undefined
}

export function TaskFields({ keyStep, task, analysis }: Props) {
  const { goals = [] } = task
  const { result, proposedChecks = [] } = analysis?.keySteps.get(keyStep.at) ?? {}
  const outcome = analysis?.finalResult ?? result
  const values = listCheckableValues(outcome ?? {})
  // An event belongs to one step, so it cannot be a goal.
  const candidates = [...keyStep.check, ...proposedChecks, ...values].filter(({ path }) => !path.startsWith('event.'))
  const offered = indexItemsBy(candidates, ({ path }) => path)
  const describe = (check: RunResultCheck) => describeGoalCheck(check, analysis?.invariantLabels)
  const edit = (fields: LectureTask, field?: string) => editKeyStep(keyStep.id, { task: { ...task, ...fields } }, field)
  const setGoals = (changed: readonly TaskGoal[], field?: string) =>
    edit({ goals: changed.length > 0 ? changed : undefined }, field)
  const addGoal = (check: RunResultCheck | undefined) =>
    check && setGoals([...goals, { says: describe(check), check: [check] }])
  return (
    <>
      <LectureEditorFieldGroup title="Goals">
        <p className={styles.note}>
          {task.goals === undefined && analysis?.challengeGoals
            ? `The task uses the goals of the challenge, unless you add your own: ${analysis.challengeGoals.map(({ says }) => `“${says}”`).join(', ')}`
            : 'Choose a fact, and then enter the value that the student must reach.'}
        </p>
        {goals.map((goal, i) => (
          <div key={i} className={styles.part}>
            <LectureEditorTextField
              label={`Goal ${i + 1}`}
              hint={<RemovePartButton name={`goal ${i + 1}`} onRemove={() => setGoals(goals.toSpliced(i, 1))} />}
              rows={2}
              value={goal.says}
              maxLength={limits.goal}
              onType={(says, field) => setGoals(goals.with(i, { ...goal, says }), field)}
            />
            {goal.check.map((check, j) => (
              <RequiredValueField
                key={j}
                label={describe(check)}
                value={check[comparisonOf(check)]}
                sample={check.includes ?? readCheckedValue(check, outcome) ?? offered.get(check.path)?.equals}
                onChange={(value, field) => {
                  const changed = withRequiredValue(check, value)
                  // The goal's sentence follows the value until the user rewrites it.
                  const says = goal.says === describe(check) ? describe(changed) : goal.says
                  setGoals(goals.with(i, { ...goal, says, check: goal.check.with(j, changed) }), field)
                }}
              />
            ))}
          </div>
        ))}
        {goals.length < limits.goals && (
          <GoalPicker options={[...offered.values()]} describe={describe} onAdd={addGoal} />
        )}
      </LectureEditorFieldGroup>
      {(goals.length > 0 || analysis?.challengeGoals) && (
        <LectureEditorFieldGroup title="Sample solution">
          <p className={styles.note}>
            {task.solution
              ? 'The task has a sample solution. Solve the task again to replace it.'
              : 'Solve the task to record your own sample solution.'}
          </p>
          <Button onClick={() => startSolvingTask(keyStep.id)}>Solve the task</Button>
        </LectureEditorFieldGroup>
      )}
      <LectureEditorTextField
        label="Control to use"
        hint="one sentence"
        value={task.how}
        maxLength={limits.how}
        onType={(text, field) => edit({ how: text || undefined }, field)}
      />
      <LectureEditorTextField
        label="Hints"
        hint="one per line"
        rows={3}
        value={task.hints}
        maxLength={limits.explanation}
        onType={(text, field) => edit({ hints: text.split('\n') }, field)}
      />
      <LectureEditorTextField
        label="Why a solution works"
        hint="shown on success"
        rows={2}
        value={task.success}
        maxLength={limits.explanation}
        onType={(text, field) => edit({ success: text || undefined }, field)}
      />
    </>
  )
}

/** A bound must stay a number and a list of items a list, so any other typed value changes nothing. */
function withRequiredValue(check: RunResultCheck, value: unknown): RunResultCheck {
  const name = comparisonOf(check)
  const fits = name === 'includes' ? Array.isArray(value) : typeof value === 'number'
  return fits || name === 'equals' ? { ...check, [name]: value } : check
}

interface GoalPickerProps {
  readonly options: readonly RunResultCheck[]
  describe(check: RunResultCheck): string
  onAdd(check: RunResultCheck | undefined): void
}

/** Adding needs its own button, because the arrow keys change the value of a closed list. */
function GoalPicker({ options, describe, onAdd }: GoalPickerProps) {
  const [index, setIndex] = useState(0)
  return (
    <div className={styles.picker}>
      <select
        className={styles.input}
        aria-label="Fact for a new goal"
        value={index}
        onChange={({ target }) => setIndex(target.selectedIndex)}
      >
        {options.map((check, i) => (
          <option key={check.path} value={i}>
            {describe(check)}
          </option>
        ))}
      </select>
      <Button onClick={() => onAdd(options[index])}>Add goal</Button>
    </div>
  )
}

interface RequiredValueProps {
  readonly label: string
  readonly value: unknown
  readonly sample: unknown
  onChange(value: unknown, typedField: string): void
}

function RequiredValueField({ label, value, sample, onChange }: RequiredValueProps) {
  // The typed text stays as long as it means the value, so that the user can type the "0." of "0.5".
  const [typed, setTyped] = useState<string>()
  const isCurrent =
    typed !== undefined && toCanonicalJson(parseValueOfKeyStepCheck(typed, sample)) === toCanonicalJson(value)
  return (
    <LectureEditorTextField
      label={`Required value: ${label}`}
      isPlain
      value={isCurrent ? typed : formatValueOfKeyStepCheck(value)}
      maxLength={Infinity}
      onType={(text, field) => {
        setTyped(text)
        onChange(parseValueOfKeyStepCheck(text, sample), field)
      }}
    />
  )
}
